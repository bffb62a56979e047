# yaml-language-server: $schema=../scenario.schema.json
name: etcd-wide-area
title: A wide-area network needs a longer request timeout
claim: >
  Every message takes about 125 ms. A write needs six hops (server, leader, quorum and back), or 750
  ms. A client that waits that long gets its lock. With the default timeout of 500 ms, it would
  never even get a lease.
source: 'etcd, Tuning: round trip times, heartbeat interval and election timeout'
protocol: etcd
topology: { servers: [e1, e2, e3, store], clients: 2 }
config:
  {
    ttl: 10s,
    electionTimeout: 2s,
    heartbeat: 300ms,
    requestTimeout: 3s,
    resourceTimeout: 3s,
    hold: 100ms,
  }
network: { latency: [125ms, 130ms], fifo: true }
duration: 30s
liveness: 20s
script:
  - { id: s1, at: 10s, client: c1, do: increment, key: x }
  - { id: s2, at: 12s, client: c2, do: increment, key: x }
require: { outcomes: { s1: ok, s2: ok } }
