# yaml-language-server: $schema=../scenario.schema.json
name: zk-doubled-forward
title: The leader commits a duplicated write twice
claim: >
  A follower forwards its client's create, and the network duplicates it. Two znodes enter the
  queue. The extra one stays because its session is alive, and blocks all later clients.
source: derived; ZooKeeper uses TCP
protocol: zookeeper
bug: doubled-forward
topology: { servers: [z1, z2, z3, store], clients: 2 }
config:
  { tick: 200ms, sessionTimeout: 1s, electionTimeout: 200ms, heartbeat: 40ms, hold: [1ms, 40ms] }
network: { latency: [1ms, 5ms] }
duration: 6s
liveness: 10s
script:
  - { id: first, at: 2s, client: c1, do: increment, key: x }
  - { id: second, at: 4s, client: c2, do: increment, key: x }
faults:
  - { id: leads, at: 10ms, kind: fire-timer, target: z1, timer: election }
  - {
      id: only-z2,
      at: 0s,
      kind: messages,
      from: clients,
      to: [z1, z3],
      types: [Connect],
      drop: 100%,
      mayMiss: true,
    }
  - {
      id: twice,
      at: 1900ms,
      kind: messages,
      from: z2,
      to: z1,
      types: [Forward],
      duplicate: 100%,
      for: 200ms,
    }
properties: { no-orphan: violated, liveness: violated }
