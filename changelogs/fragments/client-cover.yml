---
bugfixes:
  - apply - a partner that the override of ``services_enabled`` names in ``hosts`` is retired, and holds no other server back.
  - apply - a server stays in service if a service of its last partner has stopped since the plan was made.
