# yaml-language-server: $schema=../scenario.schema.json
name: xa-last-resource
title: 'One resource cannot prepare: its commit is the decision, and a crash right after it changes nothing'
claim: >
  When all others have voted, the coordinator notes on disk whom it lets decide, and only then lets the last resource commit
  in one phase. It dies before it hears of that. Back again it asks the last resource what it has done, and all commit. With
  the bug last-resource-first the note would be missing, and the others would be told to abort.
source: 'X/Open DTP last resource commit; Bitronix'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { lastResource: true }
duration: 4s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - { id: crash, when: { message: OnePhase, on: sent }, kind: power-loss, target: n1, for: 1s }
require:
  events: [{ message: OnePhase, atLeast: 2 }]
  metrics: { committed: { atLeast: 1, atMost: 1 } }
