# yaml-language-server: $schema=../scenario.schema.json
name: election-steps
title: 'Leader election step by step: increment the term, vote for self, send RequestVote'
claim: >
  One server times out, becomes a candidate in the next term, votes for itself, and requests votes
  from all others in parallel. There are four requests, four replies, one leader and no second
  candidate.
source: 'Raft §5.2'
protocol: raft
topology: { servers: [s1, s2, s3, s4, s5], clients: 0 }
config:
  {
    reads: readIndex,
    electionTimeout: [20s, 30s],
    heartbeat: 40ms,
    sessions: false,
    attemptTimeout: 60ms,
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 30ms
liveness: none
faults:
  - { id: s1-runs, at: 10ms, kind: fire-timer, target: s1, timer: election }
require:
  events:
    - { mark: candidate, times: 1 }
    - { message: RequestVote, from: s1, times: 4 }
    - { message: RequestVote, from: s1, to: s5, times: 1 }
    - { message: RequestVoteReply, to: s1, times: 4 }
    - { mark: leader, node: s1, where: { term: 1 }, times: 1 }
  states: { s1: leader t1, s5: follower t1 }
