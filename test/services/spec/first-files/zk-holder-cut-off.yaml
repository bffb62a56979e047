protocol: zk
topology: { servers: 3, clients: 3 }
config: { session-timeout: 2s }
duration: 8s
faults:
  - { at: 2s, kind: isolate, target: holder, for: 4s }
