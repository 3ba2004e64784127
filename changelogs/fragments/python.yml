breaking_changes:
  - The control node needs Python 3.15, ansible-core 2.22.1 or later, and the releases of the libraries in ``requirements.txt``.
    With an older Python, ``make install`` changes nothing, and says how to get 3.15. For AWX, build the image on Fedora 45.
  - make install - the libraries for Kerberos are always compiled, also if conda is installed. The message names the Linux packages for that.
    After the upgrade, you can delete a folder such as ``.kerberos-3.12`` beside ``venv``.
minor_changes:
  - make install - if it replaces the environment, it names the libraries that you had added.
  - make install - it brings ``ansible.windows`` 3.9.2.
bugfixes:
  - custom tasks - a hook is refused before any change if it can end its host by a variable from ``register`` as a mapping.
