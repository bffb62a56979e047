# yaml-language-server: $schema=../scenario.schema.json
name: one-one-read-your-writes
title: 'Minimal violation of read-your-writes: N = 3, R = W = 1, hinted handoff and anti-entropy'
seed: '12'
protocol: replication
topology: { servers: 5, clients: 1 }
config: { writes: quorum, writeCopies: 1 }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1.631s
liveness: none
script:
  - { id: op121, at: 1.3s, client: c1, do: write, key: y, value: 48 }
  - { id: op123, at: 1.4s, client: c1, do: read, key: y }
faults:
  - {
      id: f1,
      at: 200ms,
      kind: partition,
      for: 1.3s,
      mayMiss: true,
      groups: [[n3, n1], [n2, n4, n5]],
    }
properties: { read-your-writes: violated }
