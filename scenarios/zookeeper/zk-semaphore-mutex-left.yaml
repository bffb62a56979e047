# yaml-language-server: $schema=../scenario.schema.json
name: zk-semaphore-mutex-left
title: A semaphore client that times out leaks the internal mutex
claim: >
  A contender gives up waiting for a permit but keeps the semaphore's mutex, which blocks all other
  clients.
source: 'python-zk/kazoo#429, #732'
protocol: zookeeper
bug: mutex-left
topology: { servers: [z1, z2, z3, store], clients: 5 }
config: { lock: semaphore, permits: 2, hold: 2500ms, acquireTimeout: 1s }
network: { latency: [1ms, 2ms], fifo: true }
duration: 8s
liveness: 10s
script:
  - { id: s1, at: 2000ms, client: c1, do: read, key: x }
  - { id: s2, at: 2000ms, client: c2, do: read, key: x }
  - { id: s3, at: 2000ms, client: c3, do: read, key: x }
  - { id: s4, at: 2000ms, client: c4, do: read, key: x }
  - { id: s5, at: 2000ms, client: c5, do: read, key: x }
properties: { liveness: violated }
