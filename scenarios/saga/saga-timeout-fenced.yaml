# yaml-language-server: $schema=../scenario.schema.json
name: saga-timeout-fenced
title: 'Saga timeout: a fence row rejects the branch that arrives after its rollback'
claim: >
  The debit is delayed beyond the global timeout, so the coordinator rolls the transfer back. The
  service has nothing to undo, and records that in its fence table. The fence row rejects the late
  debit, and both balances stay unchanged.
source: 'apache/incubator-seata#152'
tags: [global-timeout, seata]
protocol: saga
topology: { servers: 4, clients: 2 }
config: { undo: image, timeout: 300ms }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
script:
  - { id: transfer, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { id: payer, at: 1500ms, client: c2, do: read, key: x }
  - { id: payee, at: 1600ms, client: c2, do: read, key: y }
faults:
  - { id: held, at: 100ms, for: 400ms, kind: messages, types: [Action], delay: 700ms }
require:
  outcomes: { transfer: fail, payer: { ok: 100 }, payee: { ok: 100 } }
  events:
    - { mark: timed-out, times: 1 }
    - { message: Compensate, on: delivered, times: 1 }
    - { mark: empty-rollback, times: 1 }
    - { message: Action, on: delivered }
properties: { no-late-action: holds }
