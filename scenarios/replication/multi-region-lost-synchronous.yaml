# yaml-language-server: $schema=../scenario.schema.json
name: multi-region-lost-synchronous
title: Region loss with synchronous replication loses no data
claim: >
  A write is acknowledged once two regions have it. Each write costs a cross-region round trip, but
  it survives the loss of a region.
baseline: multi-region-lost
protocol: replication
topology: { servers: [beijing, shanghai, shenzhen], clients: 3 }
config: { writes: regions, acknowledge: 2 }
network:
  latency: 40ms
  links:
    - { from: c1, to: beijing, latency: 500us }
    - { from: beijing, to: c1, latency: 500us }
    - { from: c2, to: shanghai, latency: 500us }
    - { from: shanghai, to: c2, latency: 500us }
    - { from: c3, to: shenzhen, latency: 500us }
    - { from: shenzhen, to: c3, latency: 500us }
duration: 3s
liveness: none
script:
  - { id: order, at: 1s, client: c1, do: write, key: order, value: paid }
  - { id: later, at: 2500ms, client: c2, do: read, key: order }
faults:
  - {
      id: cable,
      at: 990ms,
      kind: partition,
      groups: [[beijing, c1], [shanghai, shenzhen, c2, c3]],
      for: 50ms,
    }
  - { id: fire, when: { operation: order, is: completed }, kind: disk-loss, target: beijing }
require:
  okDuringFaults: [read]
  outcomes:
    order: ok
    later: { ok: paid }
  metrics:
    write-latency-median: { atLeast: 100ms }
properties: { linearizable: may-fail }
