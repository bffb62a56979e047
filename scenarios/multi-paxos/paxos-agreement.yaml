# yaml-language-server: $schema=../scenario.schema.json
name: paxos-agreement
title: 'Multi-Paxos agreement: at most one value is chosen per slot'
claim: >
  Only one of the values proposed for a slot is ever chosen, and all state machines agree. This is
  checked after every event, under crashes and power losses with partial writes.
source: 'Lamport 2001, Paxos Made Simple, §2.1'
tags: [consensus, agreement]
protocol: multi-paxos
topology: { servers: 5, clients: 4 }
network: { latency: [1ms, 10ms] }
disk: { sync: [1ms, 5ms], unsynced: subset, torn: 30% }
duration: 3s
workload: { mix: { read: 1, write: 2, cas: 1 }, keys: 2 }
faults: crashes
require:
  metrics:
    committed-entries: {}
properties: { agreement: holds, chosen-survives: holds, state-machines-agree: holds }
