# yaml-language-server: $schema=../scenario.schema.json
name: multi-region-evacuate
title: 'A region goes down, and its users are served by another one'
claim: >
  Each client asks the region near to it and, when that does not answer, the next. Everybody is served within the time that they wait
  for an answer, while a third of the servers is away.
protocol: replication
topology: { servers: [beijing, shanghai, shenzhen], clients: 6 }
config: { writes: regions, attemptTimeout: 200ms }
network: { latency: [5ms, 20ms] }
duration: 5s
workload: { mix: { read: 3, write: 1 }, keys: 3, think: [20ms, 50ms] }
faults:
  - { id: away, at: 1500ms, kind: kill, target: beijing, for: 3s }
require: { metrics: { outage-max: { atMost: 300ms }, availability: { atLeast: 98 } } }
