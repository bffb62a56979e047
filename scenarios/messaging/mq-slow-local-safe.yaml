# yaml-language-server: $schema=../scenario.schema.json
name: mq-slow-local-safe
title: A correct check-back waits for a slow local transaction
claim: >
  The check responds with unknown while the transaction is running, and is repeated later. If A no
  longer knew about the transaction, it would first write a barrier row, which makes a late commit
  fail.
source: 'dtm QueryPrepared'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { localTx: 1500ms }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
