# yaml-language-server: $schema=../scenario.schema.json
name: paxos-validity
title: 'Multi-Paxos validity: only client commands and no-ops are chosen'
claim: >
  Every chosen value is a client command or a no-op, and a client gets a success response only for
  its own command. Messages are duplicated, reordered and lost throughout.
source: 'Lamport 2001, Paxos Made Simple, §2.1'
tags: [consensus, validity]
protocol: multi-paxos
topology: { servers: 5, clients: 4 }
network: { latency: [1ms, 10ms], loss: 2%, duplicate: 5%, reorder: 10%, reorderBy: 20ms }
duration: 3s
workload: { mix: { read: 2, write: 2 }, keys: 2, think: [1ms, 10ms] }
faults: network
properties:
  { validity: holds, answered-when-chosen: holds, exactly-once: holds, linearizable: holds }
