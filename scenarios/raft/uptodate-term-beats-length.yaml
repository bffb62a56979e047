# yaml-language-server: $schema=../scenario.schema.json
name: uptodate-term-beats-length
title: 'Election restriction: a later last term beats a longer log'
claim: >
  s1 has five entries from term 1. s2 and s3 have only two entries, but the second is from term 2.
  Both reject s1. s2 is then elected, with the vote of s1, whose longer log is truncated. Comparing
  lengths first would lose the committed entry of term 2 (the bug length-before-term).
source: 'Raft §5.4.1'
protocol: raft
topology: { servers: [s1, s2, s3], clients: 0 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
    logs: [[1, 1, 1, 1, 1], [1, 2], [1, 2]],
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 500ms
liveness: none
faults:
  - { id: s1-runs, at: 10ms, kind: fire-timer, target: s1, timer: election }
  - { id: s2-runs, at: 100ms, kind: fire-timer, target: s2, timer: election }
require:
  events: [{ mark: leader, times: 1 }, { mark: leader, node: s2, where: { term: 4 }, times: 1 }]
  states:
    {
      s1: follower t4 log 1..3 commit 3,
      s2: leader t4 log 1..3 commit 3,
      s3: follower t4 log 1..3 commit 3,
    }
properties: { leader-completeness: holds }
