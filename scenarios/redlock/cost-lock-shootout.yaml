# yaml-language-server: $schema=../scenario.schema.json
name: cost-lock-shootout
title: 'Lock benchmark workload: fifty clients, ten locks, no faults'
claim: >
  `splitbrain bench locks` runs this workload for each lock algorithm and counts messages, fsyncs,
  waiting times and overtakes. docs/protocols/lock-comparison.md has the results. This scenario
  checks only correctness.
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 50 }
config: { aof: always, ttl: 10s, retryCount: -1, hold: [5ms, 20ms] }
network: { latency: [1ms, 2ms] }
disk: { sync: [1ms, 2ms] }
duration: 4s
workload: { mix: { increment: 1 }, keys: 10, think: [100ms, 500ms] }
