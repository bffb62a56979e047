# yaml-language-server: $schema=../scenario.schema.json
name: zk-heartbeat-starved
title: A long critical section blocks the session heartbeat
claim: >
  The same thread runs the critical section and sends the pings. A section that outlasts the session
  timeout loses the lock, even without any fault.
source: "ZooKeeper programmer's guide, sessions"
protocol: zookeeper
bug: heartbeat-starved
topology: { servers: [z1, z2, z3, store], clients: 2 }
config: { tick: 500ms, sessionTimeout: 2s, holds: { c1: 4s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 12s
liveness: 10s
script:
  - { id: s1, at: 2s, client: c1, do: increment, key: x }
  - { id: s2, at: 2500ms, client: c2, do: increment, key: x }
properties:
  {
    mutual-exclusion-belief: violated,
    mutual-exclusion-effect: violated,
    no-lost-update: violated,
    belief-within-grant: violated,
    linearizable: violated,
  }
