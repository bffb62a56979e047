name: etcd-lease
protocol: etcd
topology: { servers: 3, clients: 2 }
duration: 10s
workload: { mix: { acquire: 1 } }
faults:
  - { at: 2s, kind: kill, target: lock-holder }
  - { at: 5s, kind: restart, target: leader }
