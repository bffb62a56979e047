# The smallest run found that fails with: one-vote-a-term
# n1 voted twice in term 2: for n1, then for n5.
# Shrunk from votes-twice seed 10: faults 26 to 1, operations 11 to 0,
# clients 2 to 0, servers 5 to 3.
# Changed settings: duration 3s -> 800ms; disk.sync default -> 1ms; network.latency default -> 8ms;
#   liveness 5s -> none.
# The correct code passes this scenario.
# Nearest passing run: without long2; the runs diverge at event 35.
# mayMiss lets a fault have no effect, because this file only checks whether the failure still occurs.

name: votes-twice-one-vote-a-term-seed-10
title: Shrunk from a violation of one-vote-a-term
seed: "10"
protocol: raft
bug: double-vote
topology: { servers: [ n1, n2, n5 ], clients: 0 }
network: { latency: 8ms }
disk: { sync: 1ms }
duration: 800ms
liveness: none
runToEnd: false
faults:
  - { id: long2, at: 400ms, kind: kill, target: n2, for: 0us, mayMiss: true } # Required: the run passes without this fault. Other seeds fail 3/10 with it, 1/10 without.
origin: { source: { scenario: votes-twice, file: votes-twice.yaml, settings: { protocol: raft, bug: double-vote, topology: { servers: 5, clients: 2 }, duration: 3s, liveness: 5s, workload: { mix: { read: 1, write: 1 }, keys: 2 }, nemesis: default } }, original: { protocol: raft, bug: double-vote, topology: { servers: 5, clients: 2 }, duration: 3s, liveness: 5s, workload: { mix: { read: 1, write: 1 }, keys: 2 }, nemesis: default, seed: "10" } }
# Checksum, so that -o does not replace this file once it is edited: 847197684
