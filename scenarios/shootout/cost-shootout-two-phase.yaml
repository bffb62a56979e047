# yaml-language-server: $schema=../scenario.schema.json
name: cost-shootout-two-phase
title: 'Cost comparison: two-phase commit (2PC) locks rows for about 22 ms, and no audit is torn'
claim: >
  One workload without faults, which measures the cost of an operation, how long rows stay locked,
  and what concurrent readers see. Run `splitbrain bench shootout` to compare the metrics of all
  protocols.
protocol: commit
tags: [cost-shootout]
topology: { servers: 4, clients: 4 }
config: { balance: 10000, stock: 10000 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
workload: { mix: { transfer: 3, order: 1, audit: 1 }, keys: 12, think: [1ms, 20ms] }
require:
  metrics:
    messages: {}
    forced-writes: {}
    audits: { atLeast: 10 }
    lock-time-mean: { atLeast: 19ms, atMost: 25ms }
    handler-calls: { atLeast: 700, atMost: 1000 }
    torn-audits: { atMost: 0 }
