# yaml-language-server: $schema=../scenario.schema.json
name: quorum-core
title: 'Raft liveness: only a majority is healed, and it must serve all clients'
claim: >
  When the faults end, a majority chosen by the seed is healed and connected. The other servers keep
  their faults or stay partitioned, down or paused. The majority serves every client in time.
source: TigerBeetle VOPR's liveness mode (2023); Raft §5.4.3, "as long as any majority of the servers is operational"
tags: [liveness]
protocol: raft
topology: { servers: 5, clients: 3 }
network: { latency: [1ms, 10ms], loss: 1% }
duration: 2s
liveness: { within: 10s, heal: quorum-core }
workload: { mix: { read: 2, write: 2 }, keys: 2 }
faults: default
