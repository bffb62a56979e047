# yaml-language-server: $schema=../scenario.schema.json
name: claim-tcc-not-isolated
title: 'TCC is atomic but not isolated: most concurrent audits do not balance'
claim: >
  An audit misses amounts that are reserved, or that are confirmed at one service but not yet at the
  other. Two-phase commit provides isolation under the same workload (claim-2pc-isolated).
protocol: tcc
topology: { servers: 4, clients: 4 }
config: { balance: 10000 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 3, audit: 1 }, keys: 4, think: [1ms, 20ms] }
require:
  metrics: { audits: { atLeast: 50 }, torn-audits: { atLeast: 25 } }
