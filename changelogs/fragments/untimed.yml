bugfixes:
  - change record - the outages get a caveat if a Setup ran that no run has asked for, if custom tasks have done the work of a
    step that causes an outage, or if an Edge Transport server is still offline when its maintenance ends.
  - change record - a pool gets a caveat if its only other members were stopped or unreachable during an update.
