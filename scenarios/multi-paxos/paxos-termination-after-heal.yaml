# yaml-language-server: $schema=../scenario.schema.json
name: paxos-termination-after-heal
title: 'Multi-Paxos termination: every client is served after the faults are healed'
claim: >
  After the last fault is healed, every client is served within five seconds and every server learns
  all chosen values. Progress is not required during faults, because no consensus protocol can
  guarantee it in an asynchronous network (FLP).
source: 'Lamport 2001, Paxos Made Simple, §2.4; Fischer, Lynch, Paterson 1985'
tags: [consensus, termination, liveness, flp]
protocol: multi-paxos
topology: { servers: 5, clients: 4 }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 3s
liveness: 5s
workload: { mix: { read: 1, write: 1, cas: 1 }, keys: 2 }
faults: { profile: default, from: 300ms }
properties: { liveness: holds, servers-catch-up: holds }
