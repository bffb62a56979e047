# yaml-language-server: $schema=../scenario.schema.json
name: etcd-clean-release
title: A clean release skips the lock-delay
claim: >
  Even with the maximum lock-delay, the next waiter acquires the lock immediately when the holder
  deletes its key.
source: 'Burrows 2006, The Chubby lock service, §2.4'
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config: { lockDelay: 60s, holds: { c1: 2s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 8s
liveness: 10s
script:
  - { id: s1, at: 2020ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
require:
  outcomes: { s1: ok, s2: ok }
  metrics: { handover-max: { atLeast: 1ms, atMost: 300ms } }
