---
argument_specs:
  free:
    short_description: Move all cluster groups off a node, and stop its Cluster service
    description: &used
      - For clusters with Exchange 2000 and 2003. It needs a plan. The role C(mailops.exchange.exchange_roll) describes
        the settings.
    options: &turn
      exchange_roll_turn: &one
        description: The plan's steps for this server. Defaults to its entry in the plan's C(turns).
        type: dict
  update:
    short_description: Install the updates on an empty node, and start its Cluster service
    description: *used
    options: *turn
  put_back:
    short_description: After a failure, start the Cluster service and bring the virtual servers online
    description: *used
    options:
      exchange_roll_turn: *one
      cluster_node_online_timeout:
        description: Seconds allowed for a virtual server to come online. The default depends on the Exchange version.
        type: int
