protocol: queue
topology: { servers: 3, clients: 2 }
network: { loss: 0.05 }
duration: 5s
faults: default
