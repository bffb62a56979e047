# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-happy-cost
title: 'What an order over three managers costs without faults, with presumed abort'
claim: >
  The commit record and the votes are forced; every decision is acknowledged, and the end record is not forced. One force at the coordinator and two at each manager: seven.
  Twelve messages of the protocol, as in the table of Lampson & Lomet 1993, six of the work before it, the answer to the
  client, and two reads after the end.
source: 'Lampson & Lomet 1993, derived from the rules'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { presume: abort, recoveryPeriod: 0s }
duration: 2s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
require:
  metrics:
    forced-writes: { atLeast: 7, atMost: 7 }
    messages: { atLeast: 21, atMost: 21 }
    committed: { atLeast: 1, atMost: 1 }
