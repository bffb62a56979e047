# yaml-language-server: $schema=../scenario.schema.json
name: star-with-informed-hub
title: 'Star network: a hub with an up-to-date log becomes leader'
claim: >
  Like constrained-election-star, but the hub also has the entry. It is eventually elected and stays
  leader, because every server can hear it.
source: 'OmniPaxos, Ng, Haridi, Carbone, EuroSys 2023'
protocol: raft
topology: { servers: [hub, a, b, c, d], clients: 1 }
config: { reads: readIndex, logs: [[1], [1], [1], [1], [1]] }
network:
  latency: 5ms
  links:
    - { from: a, to: b, loss: 100% }
    - { from: b, to: a, loss: 100% }
    - { from: a, to: c, loss: 100% }
    - { from: c, to: a, loss: 100% }
    - { from: a, to: d, loss: 100% }
    - { from: d, to: a, loss: 100% }
    - { from: b, to: c, loss: 100% }
    - { from: c, to: b, loss: 100% }
    - { from: b, to: d, loss: 100% }
    - { from: d, to: b, loss: 100% }
    - { from: c, to: d, loss: 100% }
    - { from: d, to: c, loss: 100% }
disk: { sync: 1ms }
duration: 1s
liveness: 10s
script:
  - { id: w1, at: 100ms, client: c1, do: write, key: x, value: 1 }
require: { events: [{ mark: leader, node: hub, atLeast: 1 }] }
