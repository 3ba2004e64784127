bugfixes:
  - adc_schema_maps, directory_info, performance_optimizer, update_install, virtual_server - a second run of the examples
    no longer takes an updated server out of service, or replaces the export of the schema maps.
