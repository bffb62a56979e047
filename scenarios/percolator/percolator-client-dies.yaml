# yaml-language-server: $schema=../scenario.schema.json
name: percolator-client-dies
title: 'A client dies between its locks and its commit; the next one that meets a lock ends the transaction'
claim: >
  Nobody coordinates but the client, and it is gone. Its primary lock lives for its time, then whoever waits rolls it back at the
  primary first, and goes on.
source: 'Peng & Dabek 2010, §2.2: cleanup'
protocol: percolator
topology: { servers: [tso, s1, s2], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { id: u, at: 300ms, client: c2, do: transfer, key: x, value: { to: y, amount: 20 } }
faults:
  - { id: dies, when: { mark: prewritten, node: c1 }, kind: kill, target: c1, for: 2s }
require:
  outcomes: { u: ok }
  metrics: { expired-rollbacks: { atLeast: 1, atMost: 1 }, commits: { atMost: 1 } }
