# yaml-language-server: $schema=../scenario.schema.json
name: multi-paxos-default-faults
title: Multi-Paxos with five servers and five clients under random faults
claim: >
  Multi-Paxos stays linearizable through partitions, crashes, power losses, pauses, lossy links,
  slow disks and clock skew, and serves requests again once the faults are healed.
source: 'Lamport 2001, Paxos Made Simple, §3'
tags: [campaign]
protocol: multi-paxos
topology: { servers: 5, clients: 5 }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 3s
liveness: 10s
workload:
  mix: { read: 4, write: 4, cas: 2 }
  keys: 3
faults: default
