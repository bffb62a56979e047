# yaml-language-server: $schema=../scenario.schema.json
name: saga-timeout-late-branch
title: 'Saga timeout: a branch commits after its rollback, and the money is lost'
claim: >
  The debit is delayed beyond the global timeout. With a planted bug, the rollback finds no undo log
  and reports success without writing a fence row. The late debit then commits: the transfer has
  failed, but the payer has lost 30. saga-timeout-fenced shows the fix.
source: 'apache/incubator-seata#152'
baseline: saga-timeout-fenced
tags: [global-timeout, seata]
protocol: saga
bug: late-branch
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
  outcomes: { transfer: fail, payer: { ok: 70 }, payee: { ok: 100 } }
  events:
    - { mark: timed-out, times: 1 }
    - { message: Compensate, on: delivered, times: 1 }
    - { message: Action, on: delivered }
properties: { no-late-action: violated, balances-explained: violated }
