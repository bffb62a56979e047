# yaml-language-server: $schema=../scenario.schema.json
name: zk-late-create
title: The leader rejects a delayed create after the session has moved
claim: >
  Forwarded creates are delayed for three seconds. Their clients disconnect, find no znode on
  another server, and create new ones. The delayed creates would become orphans, so the leader
  rejects them (SessionMoved).
source: "ZooKeeper programmer's guide, SessionMovedException"
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 6 }
config: { tick: 1s, sessionTimeout: 4s }
network: { latency: [1ms, 2ms], fifo: true }
duration: 10s
liveness: 10s
script:
  - { id: warm, at: 1s, client: c1, do: increment, key: x }
  - { id: s1, at: 2s, client: c1, do: increment, key: x }
  - { id: s2, at: 2s, client: c2, do: increment, key: x }
  - { id: s3, at: 2s, client: c3, do: increment, key: x }
  - { id: s4, at: 2s, client: c4, do: increment, key: x }
  - { id: s5, at: 2s, client: c5, do: increment, key: x }
  - { id: s6, at: 2s, client: c6, do: increment, key: x }
faults:
  - {
      id: slow,
      at: 1990ms,
      kind: messages,
      from: servers,
      to: servers,
      types: [Forward],
      delay: 3s,
      for: 30ms,
    }
