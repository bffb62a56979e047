# yaml-language-server: $schema=../scenario.schema.json
name: zk-one-handover
title: One handover of a ZooKeeper lock
claim: >
  The second client watches the znode of the first, and gets the lock when that is released.
  There is one ZooKeeper server, because the faults of an ensemble take minutes. The suite tries those.
  `splitbrain fuzz zk-one-handover --depth 1` tries every single fault.
tags: [distributed-lock]
protocol: zookeeper
config:
  weakEnsemble: true
  tick: 200ms
  sessionTimeout: 1200ms
  resourceTimeout: 100ms
  electionTimeout: [200ms, 400ms]
  heartbeat: 60ms
  holds: { c1: 50ms }
topology: { servers: 2, clients: 2 }
network: { latency: [1ms, 2ms] }
disk: { sync: 1ms, unsynced: none }
duration: 1600ms
liveness: { check: full }
script:
  - { id: first, at: 20ms, client: c1, do: increment }
  - { id: second, at: 40ms, client: c2, do: increment }
faults:
  - { at: 1us, kind: fire-timer, timer: election, target: n1 }
require:
  outcomes: { first: ok, second: ok }
assumes: [pauses are shorter than leases, messages arrive in time]
