# yaml-language-server: $schema=../scenario.schema.json
name: tcc-suspension-unfenced
title: 'TCC bug: a Try that arrives after its Cancel leaks a reservation'
claim: >
  The Try is delayed until after the Cancel, and the service accepts it. The transaction is over, so
  nothing releases that reservation.
baseline: tcc-suspension
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
bug: late-try-reserves
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: held, at: 1ms, for: 250ms, kind: messages, types: [Try], to: [n2], delay: 2s }
require:
  outcomes: { t: fail }
  events:
    - { mark: reserved, node: n2, times: 1 }
properties: { no-suspension: violated, no-lost-reservation: violated }
