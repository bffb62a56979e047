# yaml-language-server: $schema=../scenario.schema.json
name: sync-all-stops
title: 'Synchronous replication to all copies: any of them that is down stops every write'
claim: >
  No write is lost and no copy is behind, for the price that each server is a single point of failure: while one of three is down, no
  write is done.
protocol: replication
topology: { servers: 3, clients: 3 }
config: { acknowledge: all, primaryShows: acknowledged, operationTimeout: 300ms }
network: { latency: [1ms, 5ms] }
duration: 5s
workload: { mix: { write: 1 }, keys: 2, think: [5ms, 20ms] }
faults:
  - { id: away, at: 1s, kind: kill, target: n3, for: 3s }
require: { metrics: { outage-max: { atLeast: 2500ms }, availability: { atMost: 95 } } }
