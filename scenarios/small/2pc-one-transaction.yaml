# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-one-transaction
title: One transaction of two-phase commit
claim: >
  A transfer between two resource managers is atomic, and all of them learn its outcome.
  `splitbrain fuzz 2pc-one-transaction --depth 1` tries every single fault.
tags: [two-phase-commit]
protocol: commit
topology: { servers: 3, clients: 1 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 1200ms
liveness: { check: full }
script:
  - { id: transfer, at: 20ms, client: c1, do: transfer, key: x, value: { to: y, amount: 60 } }
require:
  outcomes: { transfer: ok }
