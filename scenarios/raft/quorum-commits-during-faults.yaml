# yaml-language-server: $schema=../scenario.schema.json
name: quorum-commits-during-faults
title: 'Raft liveness: a healthy majority makes progress during faults'
claim: >
  Faults change slowly enough that a majority is sometimes connected and healthy while the other
  servers are down, paused or partitioned. Within a bound derived from the election timeout and the
  network and disk latency, that majority elects a leader and commits its log, before any fault is
  healed.
source: Raft §2, "fully functional as long as any majority of the servers are operational and can communicate"
tags: [liveness]
protocol: raft
topology: { servers: 5, clients: 3 }
config: { electionTimeout: [60ms, 120ms], heartbeat: 20ms }
network: { latency: [1ms, 5ms], loss: 1% }
disk: { sync: 1ms }
duration: 20s
liveness: { within: 10s, duringFaults: true }
workload: { mix: { read: 2, write: 2 }, keys: 2, think: [5ms, 20ms] }
faults:
  weights:
    {
      isolate-leader: 4,
      isolate-one: 2,
      halves: 3,
      ring: 1,
      one-way: 1,
      kill-leader: 4,
      kill-one: 2,
      kill-minority: 2,
      power-loss-one: 2,
      power-loss-majority: 1,
      pause-leader: 3,
      pause-one: 1,
      slow-disk: 1,
      clock-drift: 1,
    }
  gap: [2s, 4s]
  for: [2500ms, 3500ms]
