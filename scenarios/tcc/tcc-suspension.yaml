# yaml-language-server: $schema=../scenario.schema.json
name: tcc-suspension
title: 'TCC suspension: a Try that arrives after its Cancel is rejected'
claim: >
  The Try is delayed until after the Cancel. The fence row from the empty rollback rejects it, so no
  reservation is leaked.
source: 'liuyangming/ByteTCC#134'
protocol: tcc
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: held, at: 1ms, for: 250ms, kind: messages, types: [Try], to: [n2], delay: 2s }
require:
  outcomes: { t: fail }
  events:
    - { message: Cancel, to: n2, on: delivered }
    - { message: Try, to: n2, on: delivered }
    - { message: TryReply, from: n2 }
