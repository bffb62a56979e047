# yaml-language-server: $schema=../scenario.schema.json
name: role-transition-table
title: Role transitions between follower, candidate and leader
claim: >
  Servers start as followers. A follower that hears no leader becomes a candidate, and a candidate
  with a majority becomes leader. A server steps down when it sees a higher term, and a candidate
  also does so when it hears from a leader of its term. Under faults every role occurs, and
  roles-follow-membership and election-quorum check the transitions.
source: 'Raft §5.1, Figure 4'
protocol: raft
topology: { servers: 5, clients: 2 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 2% }
duration: 4s
workload: { mix: { read: 1, write: 1 } }
nemesis: default
require:
  events:
    - { mark: candidate, atLeast: 2 }
    - { mark: leader, atLeast: 1 }
    - { mark: follower, atLeast: 1 }
properties: { election-quorum: holds, roles-follow-membership: holds, term-monotonic: holds }
