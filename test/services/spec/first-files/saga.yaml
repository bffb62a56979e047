protocol: saga
topology: { servers: 4, clients: 2 }
duration: 5 s
faults:
  - { at: 1s, kind: kill, target: orchestrator, for: 500ms }
  - { at: 2s, kind: pause, node: n3, for: 1s }
