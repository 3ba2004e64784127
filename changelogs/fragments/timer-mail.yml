minor_changes:
  - timer - the collection writes the mail of each run. Its subject is the result, its body has the cause first, and the
    change record and the whole output are attached. It is also sent after a kill, and if the run could not start.
