# yaml-language-server: $schema=../scenario.schema.json
name: strength-ladder-async
title: 'Consistency ladder, level 2: asynchronous replication sends writes to one primary'
claim: >
  One of four scenarios (regions, async, majority, consensus) with the same clients and three data
  centers, 40 ms apart. One data center is partitioned for 30 seconds. The stronger the consistency,
  the higher the write latency and the lower the availability on the minority side.
source: 'Abadi 2012, Consistency tradeoffs in modern distributed database system design'
tags: [consistency-levels, trade-off]
protocol: replication
topology: { servers: [n1, n2, n3], clients: [c1, c2, c3] }
config: { reads: pinned, fenced: false, attemptTimeout: 300ms, operationTimeout: 600ms }
network:
  latency: 40ms
  links:
    - { from: c1, to: n1, latency: 500us }
    - { from: n1, to: c1, latency: 500us }
    - { from: c2, to: n2, latency: 500us }
    - { from: n2, to: c2, latency: 500us }
    - { from: c3, to: n3, latency: 500us }
    - { from: n3, to: c3, latency: 500us }
disk: { sync: 1ms }
duration: 60s
workload: { mix: { read: 1, write: 1 }, keys: 2, think: [50ms, 150ms] }
faults:
  - { id: cut, at: 15s, kind: partition, groups: [[n1, c1], [n2, n3, c2, c3]], for: 30s }
require:
  metrics:
    smaller-side-availability: { atLeast: 99 }
    read-latency-median-fault-free: { atMost: 5ms }
    write-latency-median-fault-free: { atLeast: 40ms, atMost: 100ms }
properties: { linearizable: violated, acknowledged-kept: may-fail }
