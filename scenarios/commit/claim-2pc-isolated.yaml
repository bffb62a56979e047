# yaml-language-server: $schema=../scenario.schema.json
name: claim-2pc-isolated
title: 'The transfers and audits of claim-tcc-not-isolated, under two-phase commit: every audit adds up'
claim: >
  The twin of claim-tcc-not-isolated. An audit waits for the rows of a transfer that is under way, so it sees all of it or
  nothing (the property isolation). The waits are the price: fewer audits are answered in the same time.
protocol: commit
topology: { servers: 4, clients: 4 }
config: { balance: 10000 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 3, audit: 1 }, keys: 4, think: [1ms, 20ms] }
require:
  metrics: { audits: { atLeast: 20 }, committed: { atLeast: 100 } }
