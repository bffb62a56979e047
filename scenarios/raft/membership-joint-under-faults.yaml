# yaml-language-server: $schema=../scenario.schema.json
name: membership-joint-under-faults
title: Membership changes with joint consensus under random faults
claim: >
  The operator repeatedly changes several voters at once through joint consensus, while leaders
  crash and the network partitions. During joint consensus, elections and commits need both
  majorities, and the next leader completes an interrupted change.
source: 'Raft §6, Figure 10 and 11'
tags: [membership-change, joint-consensus]
protocol: raft
topology: { servers: 5, clients: 3 }
config:
  {
    reads: readIndex,
    membershipChange: joint,
    reconfigureEvery: 250ms,
    preVote: true,
    snapshotEvery: 40,
  }
network: { latency: [1ms, 10ms] }
duration: 3s
liveness: 10s
workload: { mix: { write: 2, read: 1 }, keys: 2 }
faults: default
require:
  events:
    - { mark: append, where: { joint: true, role: leader }, atLeast: 1, print: each }
properties: { membership-change-rules: holds, election-quorum: holds }
