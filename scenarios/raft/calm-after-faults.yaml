# yaml-language-server: $schema=../scenario.schema.json
name: calm-after-faults
title: 'Recovery after faults: one leader, identical logs and a stable term'
claim: >
  Partitions, crashes and clock faults occur and are healed. A leader is then elected within ten
  election timeouts, every client is served, and the logs converge. During the following twenty idle
  election timeouts, no server advances its term.
source: 'Raft §5.6'
tags: [campaign, safety, liveness]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms] }
duration: 2s
liveness: 10s
idle: 6s
workload:
  mix: { read: 3, write: 4, cas: 1 }
  keys: 2
faults: default
properties:
  {
    state-machine-safety: holds,
    leader-within-bound: holds,
    logs-converge: holds,
    terms-settle: holds,
  }
