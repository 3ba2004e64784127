---
# Front-ends behind a hardware balancer: Windows knows nothing of it, so task files of the operator switch it. The lab
# stands in for it with a small HTTP interface (GET and PUT on /sets/SET/members/HOST, see lab/protocols/balancer.py); the
# inventory names the three task files in lab/hooks and gives the address in lab_balancer.
update: exchange2003-sp2
speed: 600
hosts:
  fe1: {role: front_end, load_balanced: owa, balancer: hardware, hotfixes: [KB831464]}
  fe2: {role: front_end, load_balanced: owa, balancer: hardware, hotfixes: [KB831464], setup: {exit_code: 3010}}
  mbx1: {hotfixes: [KB831464]}
