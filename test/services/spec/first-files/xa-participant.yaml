title: A participant crashes after it has voted
protocol: xa
topology: { participants: 3, clients: 2 }
duration: 5s
workload: { mix: { commit: 1 } }
faults:
  - { when: { mark: prepared }, kind: crash, target: participant, for: 1s }
  - { when: { message: Commit, from: coordinator }, kind: isolate, target: coordinator, for: 500ms }
properties: { atomicity: holds }
