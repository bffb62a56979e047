# yaml-language-server: $schema=../scenario.schema.json
name: consensus-validity
title: 'Consensus validity: only proposed values are decided'
claim: >
  Every value that a read returns was written by a client, and a client gets a success response only
  for its own command. Messages are duplicated, reordered and lost throughout.
tags: [consensus, validity]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 2%, duplicate: 5%, reorder: 10%, reorderBy: 20ms }
duration: 3s
workload: { mix: { read: 2, write: 2 }, keys: 2, think: [1ms, 10ms] }
faults: network
properties: { answers-are-committed: holds, exactly-once: holds, linearizable: holds }
