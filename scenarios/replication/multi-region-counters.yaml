# yaml-language-server: $schema=../scenario.schema.json
name: multi-region-counters
title: 'Multi-region CRDT counter: concurrent increments are not lost'
claim: >
  Like multi-region-last-writer, but the regions replicate increments instead of totals. Both
  converge on the sum of all updates.
source: 'Shapiro et al. 2011, Conflict-free replicated data types'
protocol: replication
topology: { servers: [beijing, shanghai], clients: 2 }
config: { writes: regions, merge: counters }
network: { latency: 20ms }
duration: 3s
script:
  - { id: stock, at: 100ms, client: c1, do: add, key: tickets, value: 10000 }
  - { id: sold-1, at: 1s, client: c1, do: add, key: tickets, value: -1000 }
  - { id: sold-2, at: 1s, client: c2, do: add, key: tickets, value: -1000 }
  - { id: left-1, at: 2s, client: c1, do: read, key: tickets }
  - { id: left-2, at: 2s, client: c2, do: read, key: tickets }
require: { outcomes: { left-1: { ok: 8000 }, left-2: { ok: 8000 } } }
