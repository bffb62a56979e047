protocol: tcc
topology: { servers: 3, clients: 1 }
duration: 5s
workload: { mix: { transfer: 1 } }
faults:
  - { at: 0s, kind: delay, message: Try, to: n2, delay: 2s, for: 1s }
