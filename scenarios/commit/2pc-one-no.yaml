# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-one-no
title: '2PC: one participant votes no, and all abort'
claim: >
  A resource manager restarts between its work and the Prepare. It has lost its branch and votes no.
  The others, which voted yes, receive the abort decision and release their locks.
source: 'Gray 1978'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 1s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - { id: restart, when: { message: Prepare, to: n3, on: sent }, kind: kill, target: n3, for: 1ms }
require: { outcomes: { op1: fail } }
