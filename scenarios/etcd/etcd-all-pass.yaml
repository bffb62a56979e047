# yaml-language-server: $schema=../scenario.schema.json
name: etcd-all-pass
title: A waiter treats a watch timeout as acquiring the lock
claim: >
  The planted bug takes the lock when a watch delivers no event for one second, although c1 still
  holds it.
source: 'etcd-io/etcd#664'
protocol: etcd
bug: all-pass-after-timeout
topology: { servers: [e1, e2, e3, store], clients: 3 }
config: { holds: { c1: 4s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 10s
liveness: 10s
script:
  - { id: s1, at: 2s, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
properties:
  {
    mutual-exclusion-grant: violated,
    mutual-exclusion-belief: violated,
    mutual-exclusion-effect: violated,
    no-lost-update: violated,
    linearizable: violated,
  }
