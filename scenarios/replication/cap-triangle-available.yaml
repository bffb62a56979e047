# yaml-language-server: $schema=../scenario.schema.json
name: cap-triangle-available
title: 'CAP theorem (AP): available on both sides of a partition, but not consistent'
claim: >
  This is the partition of cap-triangle-consistent, with servers that accept writes independently.
  Both sides respond to every request, reads return stale values, and the replicas converge after
  the partition heals.
source: 'Gilbert & Lynch 2002'
protocol: replication
topology: { servers: [n1, n2, n3, n4, n5], clients: [c1, c2, c3, c4] }
config: { writes: regions, operationTimeout: 500ms }
network: { latency: [1ms, 10ms] }
duration: 6s
workload: { mix: { read: 2, write: 1 }, keys: 2, think: [5ms, 20ms] }
faults:
  - { id: cut, at: 2s, kind: partition, groups: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4]], for: 3s }
require:
  metrics:
    larger-side-availability: { atLeast: 99 }
    smaller-side-availability: { atLeast: 99 }
    stale-reads: { atLeast: 1 }
properties: { linearizable: violated, copies-agree: holds }
