bugfixes:
  - Exchange 2000 and 2003 - the check ``directory`` warns if the run cannot tell front-ends from back-ends, or if several front-ends have no pool.
    The warning has the inventory line to add.
