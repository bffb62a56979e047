# yaml-language-server: $schema=../scenario.schema.json
name: multi-region-counters
title: 'Multi-region CRDT counter: all 100 concurrent increments are kept'
claim: >
  Like multi-region-last-writer, but the regions replicate increments instead of totals. Both
  converge on the sum of all updates.
source: 'Shapiro et al. 2011, Conflict-free replicated data types'
baseline: multi-region-last-writer
tags: [active-active, crdt]
protocol: replication
topology: { servers: [beijing, shanghai], clients: 2 }
config: { writes: regions, merge: counters }
network:
  latency: 20ms
  links:
    - { from: c1, to: beijing, latency: 500us }
    - { from: beijing, to: c1, latency: 500us }
    - { from: c2, to: shanghai, latency: 500us }
    - { from: shanghai, to: c2, latency: 500us }
duration: 3s
workload: { mix: { add: 1 }, operations: 50, keys: 1, think: [5ms, 20ms] }
script:
  - { id: total, at: 2500ms, client: c1, do: read, key: x }
require:
  outcomes:
    total: { ok: 100 }
properties: { copies-agree: holds, linearizable: may-fail }
