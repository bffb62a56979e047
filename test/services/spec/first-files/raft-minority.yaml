title: A minority with the old leader cannot commit
protocol: raft
topology: { servers: 5, clients: 3 }
config: { election-timeout: [150ms, 300ms], pre-vote: true }
seed: 42
duration: 6s
liveness: 5s
workload: { mix: { read: 70%, write: 30% }, keys: 3 }
faults:
  - {
      when: { mark: leader },
      after: 500ms,
      kind: partition,
      groups: [[leader, follower], [majority]],
      for: 2s,
    }
  - { at: 4s, kind: crash, target: minority, for: 1s }
require: { okDuringFaults: [write], metrics: { availability: { atLeast: 80% } } }
properties: { linearizable: holds, election-safety: holds }
