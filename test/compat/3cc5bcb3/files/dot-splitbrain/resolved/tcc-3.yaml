name: tcc
title: The standard suite for TCC
claim: |
  Every transaction is confirmed or cancelled at all services under random faults, late messages and clean-ups. Each seed chooses its own settings, topology, links and load.
seed: "3"
protocol: tcc
topology: { servers: 3, clients: 2 }
config: { fenceRetention: 1800ms, messageLifetime: 1500ms, tryTimeout: 40ms, statementErrorPercent: 10, attemptTimeout: 150ms, operationTimeout: 1s }
network: { latency: { exponential: { mean: 8ms } }, loss: 0%, duplicate: 0%, reorder: 5% }
disk: { sync: 2ms, unsynced: none }
ties: shuffled
duration: 6s
liveness: 13s
workload: { mix: { transfer: 0, order: 1, audit: 4, read: 2 }, keys: 4, think: [ 1ms, 600ms ] }
faults: []
nemesis: { profile: default, weights: { halves: 6, one-way: 7, flapping: 8, duplicate: 1, reorder: 5, kill-leader: 4, power-loss-one: 8, power-loss-majority: 2, stalled-disk: 6, clock-drift: 2, clock-step: 2, long-isolate-client: 7, late-clients: 5 }, gap: [ 60ms, 240ms ], for: [ 600ms, 2400ms ] }
