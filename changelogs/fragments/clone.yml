minor_changes:
  - molecule - plain ``molecule test`` updates the cluster of KB 328839.
bugfixes:
  - make build, make install - a user's files in the clone, such as ``.vault-password``, stay out of the collection.
  - make - it works after ``ansible-galaxy collection install`` in the clone, and ``make test`` passes with any login name, umask and date.
