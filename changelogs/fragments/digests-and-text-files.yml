---
breaking_changes:
  - >-
    plan - digests of 1.x are no longer valid, because a digest now covers exactly the command lines and logs that a run uses.
    Make each pending plan again, and have it approved. With an old digest, ``apply`` only finishes or returns the servers that an
    interrupted run has begun.
  - >-
    catalogue files, estates and fault files - a file that is indented with both tabs and spaces, or that ends with Ctrl-Z, is
    refused with its line, because the depth of a tab is a guess. Indent with spaces, and delete that character.
bugfixes:
  - >-
    timer, performance_optimizer - a comment in a legacy code page, in a unit of systemd or in the answer file, is no longer
    refused.
  - >-
    apply - a rerun whose steps are not the approved ones, or whose approved plan is lost, finishes the cluster node that has
    begun and brings its virtual server online, before it refuses the rest.
