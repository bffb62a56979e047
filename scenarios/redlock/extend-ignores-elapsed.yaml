# yaml-language-server: $schema=../scenario.schema.json
name: extend-ignores-elapsed
title: A lock extension ignores the elapsed time
claim: >
  The holder adds the full TTL to the time of the responses and omits the drift margin. It believes
  that it holds the lock for longer than the nodes store it.
source: 'go-redsync/redsync#71'
protocol: redlock
bug: extend-ignores-elapsed
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 1 }
config: { extend: auto, maxExtensions: 1, holds: { c1: 40s }, hold: 100ms, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 45s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
properties: { belief-within-grant: violated }
