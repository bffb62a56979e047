# yaml-language-server: $schema=../scenario.schema.json
name: inconsistency-window
title: 'How long a write is done and not everywhere'
claim: >
  A primary ships its log every 50 ms, and copies show a write 20 ms after its arrival. From the word that a write is done until all
  copies show it, up to 80 ms pass; half of the writes take less than 50.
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
