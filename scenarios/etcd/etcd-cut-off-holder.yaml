# yaml-language-server: $schema=../scenario.schema.json
name: etcd-cut-off-holder
title: A partitioned holder stops before its lease expires
claim: >
  c1 is isolated while it holds the lock. It measures its lease from the time it sent the request,
  and the leader from the time it received it. c1 therefore stops in time even if the leader checks
  for expired leases every millisecond, and c2 acquires the lock afterwards. clientv3 is less
  careful: see etcd-cut-off-holder-clientv3.
source: Gray & Cheriton 1989, Leases; differs from clientv3/lease.go in etcd-io/etcd
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config: { ttl: 500ms, expiryCheck: 1ms, electionTimeout: 200ms, heartbeat: 40ms, holds: { c1: 2s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 4s
liveness: 10s
script:
  - { id: first, at: 1s, client: c1, do: increment, key: x }
  - { id: second, at: 1100ms, client: c2, do: increment, key: x }
faults:
  - { id: cut, at: 1200ms, kind: isolate, target: c1, for: 2s }
require: { outcomes: { second: ok } }
