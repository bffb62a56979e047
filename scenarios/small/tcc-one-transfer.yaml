# yaml-language-server: $schema=../scenario.schema.json
name: tcc-one-transfer
title: One transfer with Try-Confirm-Cancel
claim: >
  A transfer between two services keeps the total, and leaves nothing reserved.
  `splitbrain fuzz tcc-one-transfer --depth 1` tries every single fault.
tags: [tcc]
protocol: tcc
topology: { servers: 3, clients: 1 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 1s
liveness: { check: full }
script:
  - { id: transfer, at: 20ms, client: c1, do: transfer, key: x, value: { to: y, amount: 60 } }
require:
  outcomes: { transfer: ok }
