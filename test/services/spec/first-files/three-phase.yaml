protocol: 3PC
topology: { servers: 4, clients: 2 }
duration: 3s
faults:
  - { at: 500ms, kind: partition, groups: [[coordinator], [participants]], for: 1s }
