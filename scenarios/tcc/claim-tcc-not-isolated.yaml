# yaml-language-server: $schema=../scenario.schema.json
name: claim-tcc-not-isolated
title: 'Is TCC strongly consistent? Most audits among its transfers do not add up'
claim: >
  It is not. TCC is atomic, not isolated: what is reserved, and what is confirmed at one service and not yet at the
  other, is missing in the sum of a reader. Two-phase commit holds isolation under the same workload
  (claim-2pc-isolated).
protocol: tcc
topology: { servers: 4, clients: 4 }
config: { balance: 10000 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 3, audit: 1 }, keys: 4, think: [1ms, 20ms] }
require:
  metrics: { audits: { atLeast: 50 }, torn-audits: { atLeast: 25 } }
