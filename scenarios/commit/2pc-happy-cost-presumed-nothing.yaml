# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-happy-cost-presumed-nothing
title: 'What an order over three managers costs without faults, with presumed nothing'
claim: >
  A commit costs what it costs with presumed abort; only an abort costs more (2pc-one-no, cost.test.ts). One force at the coordinator and two at each manager: seven.
  Twelve messages of the protocol, as in the table of Lampson & Lomet 1993, six of the work before it, the answer to the
  client, and two reads after the end.
source: 'Lampson & Lomet 1993, derived from the rules'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { presume: nothing, recoveryPeriod: 0s }
duration: 2s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
require:
  metrics:
    forced-writes: { atLeast: 7, atMost: 7 }
    messages: { atLeast: 21, atMost: 21 }
    committed: { atLeast: 1, atMost: 1 }
