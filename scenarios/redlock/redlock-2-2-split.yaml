# yaml-language-server: $schema=../scenario.schema.json
name: redlock-2-2-split
title: Two clients recover from a 2-2 split vote
claim: >
  With an even number of nodes, two clients can block each other. Once all nodes have responded or
  timed out, both release their keys and retry after a random delay, and one of them wins.
source: 'mike-marcacci/node-redlock: a promise that never settles'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, store], clients: 2 }
config: { allowEven: true, retryCount: 10 }
network: { latency: [1ms, 2ms] }
duration: 5s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 10ms, client: c2, do: increment, key: x }
faults:
  - {
      id: left,
      at: 0s,
      kind: messages,
      from: c1,
      to: [r3, r4],
      types: [Set],
      drop: 100%,
      for: 40ms,
    }
  - {
      id: right,
      at: 0s,
      kind: messages,
      from: c2,
      to: [r1, r2],
      types: [Set],
      drop: 100%,
      for: 40ms,
    }
