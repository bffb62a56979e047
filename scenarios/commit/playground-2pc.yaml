# yaml-language-server: $schema=../scenario.schema.json
name: playground-2pc
title: Two-phase commit places two orders on three participants
claim: >
  Without faults, all participants commit. To block them, kill the coordinator n1 while the votes
  on the second order are in flight, and read x with c2. The read waits until you restart n1.
source: 'Gray 1978'
tags: [playground]
protocol: commit
topology: { servers: 4, clients: 2 }
config: { attemptTimeout: 2s }
network: { latency: 10ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { id: order, at: 50ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: second, at: 250ms, client: c1, do: order, key: x, value: { price: 3 } }
require:
  outcomes: { order: ok, second: ok }
