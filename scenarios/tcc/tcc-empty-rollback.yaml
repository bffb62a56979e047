# yaml-language-server: $schema=../scenario.schema.json
name: tcc-empty-rollback
title: 'TCC empty rollback: the Try is lost, and its Cancel succeeds without effect'
claim: >
  The service that never received the Try acknowledges the Cancel without changing any amount, and
  records it in the fence table.
source: 'Seata tcc_fence_log'
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: lost, at: 1ms, for: 250ms, kind: messages, types: [Try], to: [n2], drop: 100% }
require: { outcomes: { t: fail } }
