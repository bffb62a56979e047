# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-happy-cost-presumed-commit
title: 'What an order over three managers costs without faults, with presumed commit'
claim: >
  The record of whom is asked is forced first; in exchange nobody acknowledges the commit, and managers do not force theirs. Two forces at the coordinator and one at each manager: five.
  Nine messages of the protocol, as in the table of Lampson & Lomet 1993, six of the work before it, the answer to the
  client, and two reads after the end.
source: 'Lampson & Lomet 1993, derived from the rules'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { presume: commit, recoveryPeriod: 0s }
duration: 2s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
require:
  metrics:
    forced-writes: { atLeast: 5, atMost: 5 }
    messages: { atLeast: 18, atMost: 18 }
    committed: { atLeast: 1, atMost: 1 }
