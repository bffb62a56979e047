# yaml-language-server: $schema=../scenario.schema.json
name: outbox-id-gap
title: An outbox relay that polls by id skips a late commit
claim: >
  The first transfer gets id 1 and takes 60 ms. The second gets id 2 and commits first. The relay
  sends row 2 and then polls only for higher ids, so row 1 is never sent.
source: 'https://event-driven.io/en/ordering_in_postgres_outbox/'
protocol: messaging
bug: outbox-polled-by-id
topology: { servers: [a, mq, b], clients: 6 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { mode: outbox, localTx: [1ms, 60ms], relayEvery: 10ms }
duration: 4s
liveness: 20s
workload: { mix: { transfer: 1 }, keys: 60, think: [1ms, 10ms], operations: 60 }
properties: { every-row-sent: violated }
