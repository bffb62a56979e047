# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-coordinator-crash-in-window
title: '2PC blocking: the coordinator is down for 2 s after the votes, and reads of locked rows wait'
claim: >
  All three participants are prepared, and none has the decision, so none may commit or abort. Three
  clients read the rows that the order has locked, and wait until the coordinator restarts, finds no
  decision in its log and presumes abort. A read of another row (y) is served at once. The client
  then retries its order, which commits as a new transaction.
source: 'Gray 1978'
tags: [two-phase-commit, blocking, single-point-of-failure]
protocol: commit
topology: { servers: 4, clients: 5 }
config: { attemptTimeout: 2200ms } # clients wait out the outage, so each request counts once
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: read-x, at: 200ms, client: c2, do: read, key: x }
  - { id: read-merchant, at: 200ms, client: c3, do: read, key: merchant }
  - { id: read-stock, at: 200ms, client: c4, do: read, key: stock }
  - { id: read-y, at: 200ms, client: c5, do: read, key: y }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 3 }, kind: power-loss, target: n1, for: 2s }
require:
  outcomes:
    order: ok
    read-x: { ok: 100 }
    read-merchant: { ok: 100 }
    read-stock: { ok: 100 }
    read-y: { ok: 100 }
  events:
    - { message: Begin, from: c1, times: 2, print: each }
    - { mark: decided, where: { outcome: commit }, times: 1 }
    - { mark: prepared, where: { gid: n1.1.1 }, times: 3, print: each }
    - { mark: blocked, times: 3, print: each }
    - { mark: resolved, where: { outcome: abort }, times: 3, print: each }
  metrics:
    in-doubt-max: { atLeast: 2s, atMost: 2100ms }
    blocked-requests: { atLeast: 3, atMost: 3 }
    blocked-max: { atLeast: 1900ms, atMost: 2s }
