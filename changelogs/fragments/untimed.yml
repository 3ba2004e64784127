bugfixes:
  - change record - the outages get a caveat if a Setup ran that no run has asked for, or if an Edge Transport server is still
    offline when its maintenance ends.
