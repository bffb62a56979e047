# yaml-language-server: $schema=../scenario.schema.json
name: one-one-monotonic-reads
title: 'Minimal violation of monotonic-reads: N = 3, R = W = 1, hinted handoff and anti-entropy'
seed: '1'
protocol: replication
topology: { servers: 5, clients: 4 }
config: { writes: quorum, readCopies: 1 }
duration: 826ms
liveness: none
script:
  - { id: op19, at: 200ms, client: c1, do: write, key: y, value: 9 }
  - { id: op42, at: 400ms, client: c4, do: read, key: y }
  - { id: op56, at: 600ms, client: c4, do: read, key: y }
faults:
  - {
      id: f1,
      at: 200ms,
      kind: partition,
      for: 500ms,
      mayMiss: true,
      groups: [[n3, n5], [n1, n2, n4]],
    }
  - {
      id: f2,
      at: 600ms,
      kind: partition,
      for: 100ms,
      mayMiss: true,
      groups: [[n5, n4], [n1, n2, n3]],
    }
properties: { monotonic-reads: violated }
