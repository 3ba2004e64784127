---
exchange55-sp4:
  package: {path: SP4_550I.EXE, sha256: SP4_550I.sha256}
