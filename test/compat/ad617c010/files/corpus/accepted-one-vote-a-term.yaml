name: accepted-one-vote-a-term
title: A server votes twice in a term
seed: "3"
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 2 }
duration: 3s
liveness: 5s
runToEnd: true
workload: { mix: { read: 1, write: 1 }, keys: 2 }
faults: default
