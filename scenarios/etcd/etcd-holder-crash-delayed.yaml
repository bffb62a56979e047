# yaml-language-server: $schema=../scenario.schema.json
name: etcd-holder-crash-delayed
title: A holder dies, and its lock is free a lock-delay after its lease
claim: >
  The price of the lock-delay, beside etcd-holder-crash: nobody can tell a dead holder from a slow one, so the next contender
  waits for the end of the lease, for 5 s more, and for the leader to look.
source: 'Burrows 2006, The Chubby lock service, §2.4'
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config: { ttl: 4s, lockDelay: 5s, holds: { c1: 3s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 16s
liveness: 10s
script:
  - { id: s1, at: 2020ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
faults:
  - { id: dies, when: { mark: acquired, node: c1 }, after: 100ms, kind: kill, target: c1 }
require:
  outcomes: { s2: ok }
  metrics: { handover-max: { atLeast: 5s, atMost: 5800ms } }
