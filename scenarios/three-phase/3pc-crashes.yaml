# yaml-language-server: $schema=../scenario.schema.json
name: 3pc-crashes
title: Three-phase commit (3PC) under random crashes, without partitions
claim: >
  If a timeout always means a crash (no message loss, delay or partition), three-phase commit
  preserves agreement and never waits for a crashed coordinator. The first surviving participant
  terminates the transaction with the others.
source: 'Skeen 1981; Bernstein, Hadzilacos & Goodman 1987, §7.5'
protocol: three-phase
topology: { servers: [tm, rm1, rm2, rm3], clients: 3 }
network: { latency: [1ms, 10ms] }
disk: { sync: [1ms, 4ms], unsynced: prefix, torn: 30% }
duration: 6s
liveness: 20s
workload: { mix: { transfer: 5, order: 2, audit: 1, read: 1 }, keys: 4, think: [1ms, 20ms] }
faults:
  {
    weights: { kill-one: 2, power-loss-one: 2, kill-minority: 1 },
    gap: [300ms, 900ms],
    for: [50ms, 2s],
  }
properties:
  agreement: may-fail
  conservation: may-fail
  isolation: may-fail
  linearizable: may-fail
