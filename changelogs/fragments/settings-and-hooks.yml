---
bugfixes:
  - settings - a setting of the whole run, such as the update, is refused if the servers have different values. The value
    of the first server was used in silence. The reference shows the scope of each setting.
  - preflight - disk space, clock tolerance, setup account, interfering services, catalogue and the way to verify a
    package are checked with each server's own settings.
  - catalogue - the SHA-256 in a catalogue file also counts if the folder with the package is listed after the file.
