# yaml-language-server: $schema=../scenario.schema.json
name: etcd-slow-clock-delayed
title: A holder whose clock is slow learns in time that its lease is over
claim: >
  The holder's clock runs at a fifth of the speed: it renews too late, and the lease ends while it believes. In the lock-delay
  its next keepalive tells it so; nobody else has believed meanwhile.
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
