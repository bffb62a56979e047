# yaml-language-server: $schema=../scenario.schema.json
name: three-consistency-levels-strong
title: 'Strong consistency: every read after an update gives the new value'
claim: >
  One store, three ways to read it. Here readers ask the primary, and none of them ever gets an old value.
protocol: replication
topology: { servers: 3, clients: 4 }
config: { shipEvery: 100ms }
network: { latency: [1ms, 5ms] }
duration: 5s
workload: { mix: { read: 4, write: 1 }, keys: 2, think: [5ms, 20ms] }
require: { metrics: { stale-reads: { atMost: 0 }, window-max: {} } }
properties: { linearizable: holds }
