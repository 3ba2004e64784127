---
exchange2000-kb123456:
  package: {path: Exchange2000-KB123456-x86-ENU.exe, sha256: kb123456.sha256}
