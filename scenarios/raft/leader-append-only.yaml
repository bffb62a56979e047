# yaml-language-server: $schema=../scenario.schema.json
name: leader-append-only
title: 'Leader Append-Only: a leader never changes its existing entries'
claim: >
  An elected leader already has every committed entry, so no message makes it change its log. This
  is checked under the default faults, with snapshots and membership changes.
source: 'Raft Figure 3'
tags: [leader-completeness]
protocol: raft
topology: { servers: 5, clients: 3 }
config: { reads: readIndex, snapshotEvery: 30, reconfigureEvery: 400ms }
network: { latency: [1ms, 10ms] }
duration: 3s
workload: { mix: { write: 2, read: 1 }, keys: 2 }
faults: default
properties:
  leader-append-only: holds
  leader-completeness: holds
  terms-settle: may-fail
  logs-converge: may-fail
  leader-within-bound: may-fail
  liveness: may-fail
