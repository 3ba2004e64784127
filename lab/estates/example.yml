---
# The default rehearsal: the two-node active/passive Exchange 2003 cluster of KB 328839 and one single server go from
# service pack 1 to 2. As at a real site, an operator runs Setup, and Server 2003 cannot compute a SHA-256.
update: exchange2003-sp2
speed: 60
weather: calm
package: {on_control_node: true}
packages:
  exchange2003-sp2: {by_hand: true}
hosts:
  mbx1: {hotfixes: [KB831464], lacks: [KB938397]}
  n1: {cluster: mail, hotfixes: [KB831464], lacks: [KB938397]}
  n2: {cluster: mail, hotfixes: [KB831464], lacks: [KB938397]}
clusters:
  mail:
    nodes: [n1, n2]
    quorum: {group: Cluster Group, owner: n1}
    virtual_servers:
      EVS1: {owner: n1, preferred_owners: [n1]}
    other_groups:
      File Share: {owner: n2}
