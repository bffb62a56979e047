# yaml-language-server: $schema=../scenario.schema.json
name: inconsistency-window
title: 'Replication lag: measuring the inconsistency window'
claim: >
  A primary ships its log every 50 ms, and replicas apply a write 20 ms after it arrives. An
  acknowledged write takes up to 80 ms to become visible on all replicas, and half of the writes
  take less than 50 ms.
tags: [weak-consistency, eventual-consistency, replication-lag]
protocol: replication
topology: { servers: 3, clients: 4 }
config: { shipEvery: 50ms, applyDelay: 20ms, reads: random }
network: { latency: [1ms, 5ms] }
disk: { sync: 1ms }
duration: 5s
workload: { mix: { read: 4, write: 1 }, keys: 3, think: [5ms, 20ms] }
require:
  metrics:
    window-median: { atLeast: 20ms, atMost: 60ms }
    window-99th: { atMost: 85ms }
    window-max: { atMost: 90ms }
    staleness-max: { atMost: 90ms }
properties: { linearizable: may-fail }
