# yaml-language-server: $schema=../scenario.schema.json
name: ack-before-sync
title: 'Data loss bug: followers acknowledge entries before fsync'
claim: >
  Like power-loss-majority, with a planted bug: followers acknowledge entries that are not yet on
  disk. The power loss destroys those entries, including a write that was acknowledged to a client.
source: Raft Figure 2
protocol: raft
bug: ack-before-sync
topology: { servers: 5, clients: 4 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms] }
disk: { sync: [20ms, 40ms], unsynced: none }
duration: 3s
workload: { mix: { read: 1, write: 2 }, keys: 2, think: [1ms, 10ms] }
faults:
  - { id: blackout, at: 900ms, kind: power-loss, target: majority, for: 100ms, mayMiss: true }
properties: { promise-after-durable: violated, committed-on-durable-quorum: violated }
liveness: none
