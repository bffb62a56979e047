# yaml-language-server: $schema=../scenario.schema.json
name: rsm-determinism
title: 'Replicated state machine: all replicas have the same state at every index'
claim: >
  The servers apply the same commands in the same order and reach the same state. Sessions expire by
  the timestamps in the log entries, so clock jumps and drift on the servers have no effect.
source: 'Raft §2'
tags: [replicated-state-machine, determinism]
protocol: raft
topology: { servers: 3, clients: 3 }
config: { reads: readIndex, sessionExpiry: 500ms, snapshotEvery: 30 }
network: { latency: [1ms, 10ms] }
duration: 3s
workload: { mix: { write: 2, cas: 1, read: 1 }, keys: 2 }
faults: clocks
require:
  metrics:
    committed-entries: {}
properties: { deterministic-apply: holds, state-machine-safety: holds }
