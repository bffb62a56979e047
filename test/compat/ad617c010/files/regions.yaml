name: regions
protocol: raft
duration: 2s
network:
  regions: { us: [n1, n2, n3], eu: [n4, n5] }
  links: [{ between: [us, eu], latency: 20ms }]
faults: [{ at: 1s, kind: isolate, target: region of leader, for: 500ms }]
