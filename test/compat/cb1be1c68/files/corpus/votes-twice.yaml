# The smallest run found that fails with: one-vote-a-term
# n3 voted twice in term 1: for n3, then for n4.
# Shrunk from votes-twice seed 12: faults 26 to 0, operations 2 to 0,
# clients 2 to 0, servers 5 to 2.
# Changed settings: duration 3s -> 162ms; disk.sync default -> 1ms; network.latency default -> 1ms;
#   liveness 5s -> none.
# The correct code passes this scenario.

name: votes-twice-one-vote-a-term-seed-12
title: Shrunk from a violation of one-vote-a-term
seed: "12"
protocol: raft
bug: double-vote
topology: { servers: [ n3, n4 ], clients: 0 }
network: { latency: 1ms }
disk: { sync: 1ms }
duration: 162ms
liveness: none
require: { events: [ { message: RequestVoteReply } ] }
