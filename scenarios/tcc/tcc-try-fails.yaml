# yaml-language-server: $schema=../scenario.schema.json
name: tcc-try-fails
title: 'TCC: a Try fails for insufficient funds, and all branches are cancelled'
claim: >
  One service cannot reserve and reports that. Every registered branch is cancelled, including the
  one that reserved nothing.
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { at: 1s, client: c2, do: transfer, key: x, value: { to: y, amount: 300 } }
