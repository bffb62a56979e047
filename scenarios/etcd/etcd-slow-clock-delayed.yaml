# yaml-language-server: $schema=../scenario.schema.json
name: etcd-slow-clock-delayed
title: The lock-delay protects against a holder with a slow clock
claim: >
  The holder's clock runs at one fifth of the speed, so it renews too late and its lease expires
  unnoticed. Its next keepalive, during the lock-delay, reports the expiry before any other client
  has acquired the lock.
source: 'Burrows 2006, The Chubby lock service, §2.4; Gray & Cheriton 1989, Leases: clocks'
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config: { ttl: 3s, lockDelay: 6s, holds: { c1: 2s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 18s
liveness: 10s
script:
  - { id: s1, at: 2020ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2300ms, client: c2, do: increment, key: x }
faults:
  - { id: slow, at: 0s, kind: clock-drift, target: c1, ppm: -800000 }
require:
  outcomes: { s1: fail, s2: ok }
  metrics: { handover-max: { atLeast: 6s }, overrun-max: { atLeast: 100ms } }
properties: { belief-within-grant: violated }
