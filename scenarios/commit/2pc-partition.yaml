# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-partition
title: 'The same partition with two-phase commit: one side waits until it is healed'
claim: >
  The decision reaches one manager of three. The two on the other side stay in doubt, with their rows locked, for as long as
  the partition lasts; then they learn the same. Agreement was bought with waiting (compare 3pc-partition).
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
