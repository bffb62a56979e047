# yaml-language-server: $schema=../scenario.schema.json
name: tcc-coordinator-crash-decided
title: 'TCC recovery: the coordinator crashes after logging its decision'
claim: >
  The decision is durable and final. The services keep their reservations until the restarted
  coordinator resends Confirm.
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: crash, when: { mark: decided }, kind: power-loss, target: n1, for: 1s }
