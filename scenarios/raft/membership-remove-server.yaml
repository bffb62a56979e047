# yaml-language-server: $schema=../scenario.schema.json
name: membership-remove-server
title: 'Membership change: removing a server, even the leader, keeps the cluster available'
claim: >
  The operator removes one of four voters, and later another. The remaining servers keep serving. A
  removed leader leads until its removal is committed and then steps down.
source: 'Raft §6; dissertation §4.2.2'
protocol: raft
topology: { servers: [a, b, c, d], clients: 2 }
config:
  {
    reads: readIndex,
    reconfigureEvery: 300ms,
    preVote: true,
    stickyLeader: true,
    checkQuorum: true,
  }
network: { latency: [1ms, 5ms] }
duration: 3s
workload: { mix: { write: 1, read: 1 }, keys: 2 }
properties:
  {
    membership-change-rules: holds,
    removed-leader-resigns: holds,
    latest-membership-in-force: holds,
    liveness: holds,
  }
