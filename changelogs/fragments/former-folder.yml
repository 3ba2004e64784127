deprecated_features:
  - >-
    Reading ``C:\mailops``, the folder on the servers of versions before 1.0.0, is deprecated, and will be removed in 2.0.0.
    It keeps working until then. Finish any update that such a version has begun.
