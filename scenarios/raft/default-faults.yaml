# yaml-language-server: $schema=../scenario.schema.json
name: default-faults
title: Raft with five servers and five clients under random faults
claim: >
  Raft with ReadIndex reads stays linearizable through partitions, crashes, power losses, pauses,
  lossy links, slow disks and clock skew, and serves requests again once the faults are healed.
tags: [campaign]
protocol: raft
topology: { servers: 5, clients: 5 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 3s
liveness: 10s
workload:
  mix: { read: 4, write: 4, cas: 2 }
  keys: 3
faults: default
