---
breaking_changes:
  - plan - digests of 1.x are no longer valid, because a digest now covers exactly the command lines and logs that a run uses. Make each pending plan again, and have it approved. With an old digest, ``apply`` only finishes or returns the servers that an interrupted run has begun.
bugfixes:
  - apply - a rerun whose steps are not the approved ones, or whose approved plan is lost, finishes the cluster node that has begun and brings its virtual server online, before it refuses the rest.
