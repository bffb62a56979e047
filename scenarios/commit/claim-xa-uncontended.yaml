# yaml-language-server: $schema=../scenario.schema.json
name: claim-xa-uncontended
title: 'The same six clients and the same protocol on forty accounts: several times as much'
claim: >
  The twin of claim-xa-contended. The cost of one transaction is the same; nobody waits for another's rows.
protocol: commit
topology: { servers: 4, clients: 6 }
config: { balance: 10000, recoveryPeriod: 0s }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 1 }, keys: 40, think: [1ms, 5ms] }
require:
  metrics: { lock-time-mean: { atMost: 30ms }, committed: { atLeast: 600 } }
