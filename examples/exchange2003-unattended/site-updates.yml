---
# Save all three files in this folder.
exchange2003-sp2:
  # To make the hash file: sha256sum E3SP2ENG.EXE >E3SP2ENG.sha256
  package: {path: E3SP2ENG.EXE, sha256: E3SP2ENG.sha256}
  # The service pack's Setup writes this file, on an Exchange server: update.exe /CreateUnattend C:\sp2.ini
  answer_file: sp2.ini
