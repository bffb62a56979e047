# yaml-language-server: $schema=../scenario.schema.json
name: consensus-termination-after-heal
title: 'Consensus termination: every client is served after the faults are healed'
claim: >
  After the last fault is healed, every client is served within five seconds. Progress is not
  required during faults, because no consensus protocol can guarantee it in an asynchronous network
  (FLP).
source: 'Fischer, Lynch, Paterson 1985'
tags: [consensus, termination, liveness, flp]
protocol: raft
topology: { servers: 5, clients: 4 }
config: { reads: readIndex }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 3s
liveness: 5s
workload: { mix: { read: 1, write: 1, cas: 1 }, keys: 2 }
faults: { profile: default, from: 300ms }
properties: { liveness: holds }
