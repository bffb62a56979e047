# yaml-language-server: $schema=../scenario.schema.json
name: consensus-agreement
title: 'Consensus agreement: all servers apply the same entry at each index'
claim: >
  No two servers ever apply different entries at the same log index. This is checked after every
  event, under crashes and power losses.
source: 'Raft Figure 3, State Machine Safety'
tags: [consensus, agreement]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex, snapshotEvery: 20 }
network: { latency: [1ms, 10ms] }
disk: { sync: [1ms, 5ms], unsynced: subset, torn: 30% }
duration: 3s
workload: { mix: { read: 1, write: 2, cas: 1 }, keys: 2 }
faults: crashes
require:
  metrics:
    committed-entries: {}
properties: { state-machine-safety: holds, deterministic-apply: holds }
