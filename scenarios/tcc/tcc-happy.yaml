# yaml-language-server: $schema=../scenario.schema.json
name: tcc-happy
title: 'TCC (Try-Confirm-Cancel): a successful transfer'
claim: >
  Both services reserve, the coordinator decides, and both services confirm.
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { at: 1s, client: c2, do: audit, key: x, value: [x, y] }
