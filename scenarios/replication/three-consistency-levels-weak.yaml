# yaml-language-server: $schema=../scenario.schema.json
name: three-consistency-levels-weak
title: 'Weak consistency: readers of any copy may get the old value, and then the new, and the old again'
claim: >
  The same store, and readers who ask any copy. Copies are up to a tenth of a second behind, and not all equally: a client may see a
  value and then an older one.
protocol: replication
topology: { servers: 3, clients: 4 }
config: { shipEvery: 100ms, applyDelay: 50ms, reads: random }
network: { latency: [1ms, 5ms] }
duration: 5s
workload: { mix: { read: 4, write: 1 }, keys: 2, think: [5ms, 20ms] }
require: { metrics: { stale-reads: { atLeast: 10 }, window-max: {} } }
properties: { linearizable: violated, monotonic-reads: violated, read-your-writes: violated }
