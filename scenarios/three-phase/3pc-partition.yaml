# yaml-language-server: $schema=../scenario.schema.json
name: 3pc-partition
title: 'A partition at the pre-commit: one side commits, the other aborts'
claim: >
  The coordinator and one participant are cut off from the two others just when pre-commit is sent. Each side holds the
  other for dead. One side has a pre-committed participant and commits, the other has none and aborts. Non-blocking was
  bought with agreement; two-phase commit blocks here, and Paxos Commit decides once (2pc-partition,
  paxos-commit-partition).
source: 'Skeen & Stonebraker 1983; Gray & Lamport 2006, §1'
protocol: three-phase
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - {
      id: cut,
      when: { mark: pre-committing },
      kind: partition,
      groups: [[n1, n2, c1, c2], [n3, n4]],
      for: 3s,
    }
require:
  metrics: { in-doubt-max: { atMost: 1200ms } }
properties: { agreement: violated, conservation: violated }
