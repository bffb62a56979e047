name: sequential
title: The standard suite for a sequentially consistent store
claim: |
  Clients read from lagging replicas with a session token, so the store is sequential but not linearizable. Each seed chooses its own settings, topology, links and load.
suiteLevel: sequential
seed: "3"
protocol: replication
topology: { servers: 3, clients: 6 }
config: { writes: primary, reads: session, primaryShows: acknowledged, copiesShow: acknowledged, acknowledge: 1, shipEvery: 50ms, applyDelay: 30ms, failoverAfter: 200ms, operationTimeout: 1s }
network: { latency: [ 1ms, 10ms ], loss: 1%, duplicate: 0%, reorder: 0% }
disk: { sync: 10ms, unsynced: subset, torn: 0% }
ties: shuffled
duration: 3s
liveness: { extend: true, within: 16s }
workload: { mix: { read: 3, write: 1, delete: 1 }, keys: 16, deletedKeys: 1, think: [ 7.143ms, 21.429ms ] }
faults:
  profile: default
  weights: { isolate-one: 1, crash-loop: 7, late: 3, late-copy: 3, long-kill-leader: 8, long-isolate-client: 8, late-clients: 6, late-copy-clients: 2 }
  gap: [ 40ms, 160ms ]
  for: [ 100ms, 400ms ]
  aimed: 100%
  from: 1s
  scheduled:
    - { id: lag-n2, at: 0s, for: 1s, kind: clog, from: n2, to: n3, mayMiss: true }
