# yaml-language-server: $schema=../scenario.schema.json
name: sloppy-monotonic-reads
title: 'Minimal violation of monotonic-reads: sloppy quorum'
seed: '6'
protocol: replication
topology: { servers: 5, clients: 2 }
config: { writes: quorum, sloppy: true, clock: asked }
duration: 3.02s
liveness: none
script:
  - { id: op12, at: 100ms, client: c2, do: write, key: x, value: 5 }
  - { id: op33, at: 600ms, client: c1, do: read, key: x }
  - { id: op37, at: 800ms, client: c1, do: write, key: x, value: 12 }
  - { id: op42, at: 2.4s, client: c1, do: read, key: x }
  - { id: op50, at: 2.8s, client: c1, do: read, key: x }
faults:
  - {
      id: f1,
      at: 200ms,
      kind: partition,
      for: 1.3s,
      mayMiss: true,
      groups: [[n4, n1], [n2, n3, n5]],
    }
  - {
      id: f3,
      at: 600ms,
      kind: partition,
      for: 1.1s,
      mayMiss: true,
      groups: [[n3, n4], [n1, n2, n5]],
    }
  - {
      id: f5,
      at: 1.2s,
      kind: partition,
      for: 900ms,
      mayMiss: true,
      groups: [[n4, n2], [n1, n3, n5]],
    }
  - {
      id: f8,
      at: 2.2s,
      kind: partition,
      for: 1.4s,
      mayMiss: true,
      groups: [[n2, n1], [n3, n4, n5]],
    }
  - { id: f10, at: 2.8s, kind: isolate, target: n4, for: 100ms, mayMiss: true }
properties: { monotonic-reads: violated }
