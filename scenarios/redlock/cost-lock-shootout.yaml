# yaml-language-server: $schema=../scenario.schema.json
name: cost-lock-shootout
title: Fifty clients, ten locks, healthy nodes
claim: >
  The workload on which lock schemes are compared: `splitbrain bench locks` runs it for each of them and counts messages,
  fsyncs, waiting times and overtakes; docs/protocols/lock-comparison.md has the table. Here it must simply be right.
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 50 }
config: { aof: always, ttl: 10s, retryCount: -1, hold: [5ms, 20ms] }
network: { latency: [1ms, 2ms] }
disk: { sync: [1ms, 2ms] }
duration: 4s
workload: { mix: { increment: 1 }, keys: 10, think: [100ms, 500ms] }
