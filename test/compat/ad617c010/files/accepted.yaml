name: accepted
title: A server votes twice in a term
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 2 }
duration: 3s
liveness: 5s
workload: { mix: { read: 1, write: 1 }, keys: 2 }
nemesis: default
