---
security_fixes:
  - rehearsal - the addresses and accounts in your inventories and plays no longer lead a rehearsal to servers outside its lab.
