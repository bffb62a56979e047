# yaml-language-server: $schema=../scenario.schema.json
name: lost-reply-orphan
title: A release reaches a node whose response was lost
claim: >
  The holder does not know that the fourth node set the key, but releases it anyway, because a
  release goes to all nodes.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 1 }
config: { ttl: 3s }
network: { latency: [1ms, 2ms] }
duration: 5s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
faults:
  - {
      id: deaf,
      at: 0s,
      kind: messages,
      from: r4,
      to: c1,
      types: [RedisReply],
      drop: 100%,
      for: 18ms,
    }
