bugfixes:
  - catalogue - a key below ``exit_codes`` or ``log`` of a security or cumulative update keeps the other built-in keys, and approved digests stay valid.
  - catalogue - ``package.verify`` with the value ``size`` counts for an entry without a hash.
  - catalogue - a list of hashes that many entries share is parsed only once.
  - update_package - the documentation says that the option ``via`` has no effect.
