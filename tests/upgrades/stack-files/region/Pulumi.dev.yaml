# The region that the template `team` joins.
config:
  omega:scope: single
  omega:environment: dev
  omega:regions: [{ name: east }]
  omega:teams: [{ name: orders, stack: team/dev }]
