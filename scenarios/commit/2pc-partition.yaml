# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-partition
title: '2PC in a network partition: one side blocks until the partition heals'
claim: >
  The decision reaches one of three resource managers. The other two stay in doubt, with their rows
  locked, until the partition heals, and then learn the same outcome. 2PC preserves agreement by
  blocking (compare 3pc-partition).
source: 'Gray 1978'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { termination: cooperative }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - {
      id: cut,
      when: { mark: decided },
      kind: partition,
      groups: [[n1, n2, c1], [n3, n4, c2]],
      for: 3s,
    }
require:
  metrics: { in-doubt-max: { atLeast: 3s, atMost: 3300ms } }
