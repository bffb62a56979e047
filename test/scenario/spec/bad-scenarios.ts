import { matchMessage, type Message } from '../../message.ts';
/** An invalid scenario and its expected errors. `@@` marks the position of each error. */
export interface BadScenario {
  readonly mistake: string;
  /** Lines to add to a valid scenario (see marked-file.ts), or the whole text if `whole` is set. */
  readonly yaml: string;
  readonly expected: readonly Message[];
  readonly whole?: true;
}

const REDLOCK = [
  'protocol: redlock',
  'topology: { servers: 4, clients: 2 }',
  'workload: { mix: { increment: 1 } }',
];

/** Errors that depend on the protocol's `config` section. */
const CONFIGS: readonly BadScenario[] = [
  {
    mistake: 'a hold time for an unknown client',
    yaml: [...REDLOCK, 'config: { holds: { @@c3: 1s } }'].join('\n'),
    expected: [matchMessage('config.holds.c3:', '"c3"', '"c1"')],
  },
  {
    mistake: 'an option that requires another option',
    yaml: [...REDLOCK, 'config: { @@maxExtensions: 3 }'].join('\n'),
    expected: [matchMessage('config.maxExtensions:', 'maxExtensions')],
  },
  {
    mistake: 'a lock name that collides with a fencing counter',
    yaml: [...REDLOCK, 'script: [{ at: 0s, client: c1, do: increment, key: @@"fence:x" }]'].join(
      '\n',
    ),
    expected: [matchMessage('script[0].key:', '"fence:x"')],
  },
  ...['zookeeper', 'etcd'].map((protocol) => ({
    mistake: `a ${protocol} lock name nested under another lock`,
    yaml: [
      `protocol: ${protocol}`,
      'topology: { servers: 4, clients: 2 }',
      'workload: { mix: { increment: 1 } }',
      'script: [{ at: 0s, client: c1, do: increment, key: @@a/b }]',
    ].join('\n'),
    expected: [matchMessage('script[0].key:', '"a/b"', '"a"')],
  })),
  {
    mistake: 'a zookeeper lock with a relative path',
    yaml: [
      'protocol: zookeeper',
      'topology: { servers: 4, clients: 2 }',
      'workload: { mix: { increment: 1 } }',
      'script: [{ at: 0s, client: c1, do: increment, key: @@.. }]',
    ].join('\n'),
    expected: [matchMessage('script[0].key:', '".."', 'ZooKeeper')],
  },
  {
    mistake: 'writes under a semaphore',
    yaml: [
      'protocol: zookeeper',
      'topology: { servers: 4, clients: 2 }',
      'config: { lock: semaphore }',
      'workload: { mix: { read: 1, @@increment: 1 } }',
    ].join('\n'),
    expected: [matchMessage('workload.mix.increment:', 2, 1)],
  },
];

const FILES: readonly BadScenario[] = [
  {
    mistake: 'an empty file',
    whole: true,
    yaml: '@@',
    expected: [matchMessage('splitbrain list')],
  },
  {
    mistake: 'only comments',
    whole: true,
    yaml: '@@# nothing here',
    expected: [matchMessage('splitbrain list')],
  },
  {
    mistake: 'text that is not a mapping',
    whole: true,
    yaml: '@@hello world',
    expected: [matchMessage('splitbrain list')],
  },
  {
    mistake: 'invalid YAML',
    yaml: 'network: { latency: 5ms\n@@faults: []',
    expected: [matchMessage()],
  },
  {
    mistake: 'several missing commas',
    yaml: 'network: { latency: 5ms @@loss: 5% }\ndisk: { sync: 1ms @@fail: 1% }',
    expected: [matchMessage('loss'), matchMessage('fail')],
  },
  {
    mistake: 'a missing comma between two mappings',
    yaml: 'script: [{ at: 1s, client: c1, do: read } @@{ at: 2s, client: c1, do: read }]',
    expected: [matchMessage('{')],
  },
  {
    mistake: 'a tab for indentation',
    yaml: 'network:\n@@\tloss: 5%',
    expected: [matchMessage()],
  },
  {
    mistake: 'two duplicate keys, both reported',
    yaml: 'ties: fifo\n@@ties: shuffled\nnetwork: { fifo: true, @@fifo: false }',
    expected: [matchMessage('"ties"'), matchMessage('"fifo"')],
  },
  {
    mistake: 'an alias without its anchor',
    whole: true,
    yaml: 'name: @@*nobody',
    expected: [matchMessage()],
  },
];

const KEYS: readonly BadScenario[] = [
  {
    mistake: 'unknown keys at every level, reported at once with the nearest known key',
    yaml: [
      '@@fualts: []',
      'network:',
      '  @@latnecy: 3ms',
      'faults:',
      '  - { id: f1, kind: isolate, target: leader, @@att: 1s }',
      '  - id: f2',
      '    kind: kill',
      '    target: n1',
      '    when: { mark: leader, @@nod: n1 }',
    ].join('\n'),
    expected: [
      matchMessage('fualts:', '"fualts"', '"faults"'),
      matchMessage('network.latnecy:', '"latnecy"', '"latency"'),
      matchMessage('faults[0].att:', '"att"', '"at"'),
      matchMessage('faults[1].when.nod:', '"nod"', '"node"'),
    ],
  },
  {
    mistake: 'a missing key',
    yaml: 'script: [@@{ at: 1s, do: read }]',
    expected: [matchMessage('script[0].client:')],
  },
  {
    mistake: 'keys without values',
    yaml: 'faults:@@\nconfig:@@',
    expected: [matchMessage('faults:'), matchMessage('config:')],
  },
  {
    mistake: 'an unexpected and a missing fault parameter',
    yaml: 'faults:\n  - { id: f1, @@kind: partition, @@by: 1s, at: 1s }',
    expected: [matchMessage('faults[0].kind:', '"groups"'), matchMessage('faults[0].by:', '"by"')],
  },
  {
    mistake: 'an unknown kind of fault',
    yaml: 'faults:\n  - { id: f1, kind: @@isolat, target: n1 }',
    expected: [
      matchMessage(
        'faults[0].kind:',
        'one-way',
        'power-loss',
        'kill-at-write',
        'power-loss-at-write',
        'crash-loop',
        'fire-timer',
        'disk-loss',
        'disk-damage',
        'disk-restore',
        'slow-disk',
        'stalled-disk',
        'failed-sync',
        'clock-drift',
        'clock-step',
        'clock-freeze',
        'reset-connections',
        'dns-failure',
        '"isolat"',
        '"isolate"',
      ),
    ],
  },
  {
    mistake: 'a backup time that is invalid or in the future',
    yaml: 'faults:\n  - { id: f1, kind: disk-restore, target: n1, @@to: n2, at: 1s }\n  - { id: f2, kind: disk-restore, target: n1, @@to: 2s, at: 1s }',
    expected: [matchMessage('faults[0].to:', '"n2"', '2s'), matchMessage('faults[1].to:', '2s')],
  },
  {
    mistake: 'an unknown config key',
    yaml: 'config:\n  @@heartbaet: 20ms',
    expected: [matchMessage('config.heartbaet:', '"heartbaet"', '"heartbeat"')],
  },
  {
    mistake: 'an invalid config value',
    yaml: 'config: { @@electionTimeout: [300ms, 150ms] }',
    expected: [matchMessage('config.electionTimeout:', '[300ms, 600ms]')],
  },
  {
    mistake: 'a protocol, a bug and a property that do not exist',
    yaml: 'bug: @@half-is-enuogh\nproperties: { @@linearizble: violated }',
    expected: [
      matchMessage('bug:', '"half-is-enuogh"', '"half-is-enough"'),
      matchMessage('properties.linearizble:', '"linearizble"', '"linearizable"'),
    ],
  },
  {
    mistake: 'an unknown protocol',
    yaml: 'protocol: @@rafd',
    expected: [matchMessage('protocol:', '"rafd"', '"raft"')],
  },
  {
    mistake: 'unknown operations',
    yaml: 'workload: { mix: { @@raed: 1 } }\nrequire: { okDuringFaults: [@@wriet] }',
    expected: [
      matchMessage('workload.mix.raed:', '"raed"', '"read"'),
      matchMessage('require.okDuringFaults[0]:', '"wriet"', '"write"'),
    ],
  },
];

const VALUES: readonly BadScenario[] = [
  {
    mistake: 'a percentage as the bound of a count',
    yaml: [...REDLOCK, 'require: { metrics: { grants: { atLeast: @@60.5% } } }'].join('\n'),
    expected: [matchMessage('require.metrics.grants.atLeast:', '60.5%', 7)],
  },
  {
    mistake: 'a name with non-ASCII letters',
    yaml: 'name: @@Übergabe/1.é',
    expected: [matchMessage('name:', '"Übergabe/1.é"', 'ubergabe-1-e')],
  },
  {
    mistake: 'a negative duration',
    yaml: 'duration: @@-2s',
    expected: [matchMessage('duration:', '150ms', '"-2s"', 0)],
  },
  {
    mistake: 'a duration above the maximum',
    yaml: 'duration: @@99999999999999999999s',
    expected: [matchMessage('duration:', '366d', '"99999999999999999999s"')],
  },
  {
    mistake: 'a duration without its unit',
    yaml: 'duration: @@500',
    expected: [matchMessage('duration:', '150ms', 500, '500ms')],
  },
  {
    mistake: 'a wrong unit',
    yaml: 'duration: @@2weeks',
    expected: [matchMessage('duration:', '150ms', '"2weeks"')],
  },
  {
    mistake: 'percentages that lack the sign, are negative or exceed 100',
    yaml: 'network: { loss: @@5, duplicate: @@-5%, reorder: @@200% }',
    expected: [
      matchMessage('network.loss:', '5%', '0.1%', 5),
      matchMessage('network.duplicate:', '5%', '0.1%', '"-5%"'),
      matchMessage('network.reorder:', '100%', '"200%"'),
    ],
  },
  {
    mistake: 'a numeric seed, which would lose digits',
    yaml: 'seed: @@12345678901234567890',
    expected: [matchMessage('seed:', '2^53', '12345678901234567890', '"12345678901234567890"')],
  },
  {
    mistake: 'reversed ranges',
    yaml: [
      'network:',
      '  @@latency: [5ms, 1ms]',
      '  links: [{ from: n1, to: n2, @@latency: [9ms, 1ms] }]',
      'disk: { @@sync: { exponential: { min: 5ms, mean: 1ms } } }',
      'workload: { mix: { read: 1 }, @@think: [2ms, 1ms] }',
      'nemesis: { @@gap: [300ms, 100ms], @@for: [2s, 1s] }',
    ].join('\n'),
    expected: [
      matchMessage('network.latency:', '[5ms, 1ms]'),
      matchMessage('network.links[0].latency:', '[9ms, 1ms]'),
      matchMessage('disk.sync:', '1ms', '5ms'),
      matchMessage('workload.think:', '[2ms, 1ms]'),
      matchMessage('nemesis.gap:', '[300ms, 100ms]'),
      matchMessage('nemesis.for:', '[2s, 1s]'),
    ],
  },
  {
    mistake: 'an invalid enum value',
    yaml: 'properties: { liveness: @@violatd }',
    expected: [matchMessage('properties.liveness:', '"violatd"', '"violated"')],
  },
  {
    mistake: 'weights that are all 0',
    yaml: 'workload: { @@mix: { read: 0 } }\nnemesis: { @@weights: { kill-one: 0 } }',
    expected: [matchMessage('workload.mix:', 0), matchMessage('nemesis.weights:', 0)],
  },
];

const FORMS: readonly BadScenario[] = [
  {
    mistake: 'errors inside one alternative of a union',
    yaml: [
      'network: { latency: [5ms, @@10] }',
      'disk: { sync: { lognormal: { median: 5ms, sigma: @@big } } }',
      'faults:',
      '  - { id: f1, kind: kill, target: n1, when: { event: @@0 } }',
      '  - { id: f2, kind: kill, target: n1, when: { fault: f1, is: @@over } }',
    ].join('\n'),
    expected: [
      matchMessage('network.latency[1]:', '150ms', 10, '10ms'),
      matchMessage('disk.sync.lognormal.sigma:', '"big"'),
      matchMessage('faults[0].when.event:', 1, 0),
      matchMessage('faults[1].when.is:', '"over"'),
    ],
  },
  {
    mistake: 'a value that matches no alternative of a union',
    yaml: 'network: { @@latency: { gaussian: 5ms } }',
    expected: [matchMessage('network.latency:', '5ms', '[1ms', '10ms]', '{"gaussian":"5ms"}')],
  },
];

const CAPACITIES: readonly BadScenario[] = [
  {
    mistake: 'a capacity for unknown nodes and message types',
    yaml: 'capacity: { service: 1ms, messages: { @@AppendEntrys: none }, nodes: { @@n4: none } }',
    expected: [
      matchMessage('capacity.messages.AppendEntrys:', '"AppendEntrys"', '"AppendEntries"'),
      matchMessage('capacity.nodes.n4:', '"n4"', '"n1"'),
    ],
  },
  {
    mistake: 'slots without a service time',
    yaml: 'capacity: { @@slots: 4 }',
    expected: [matchMessage('capacity.slots:', 'service: 1ms')],
  },
  {
    mistake: 'a service time without its unit, and a fractional queue length',
    yaml: 'capacity: { service: @@5, queue: @@0.5 }',
    expected: [
      matchMessage('capacity.service:', '2ms', '[2ms, 5ms]', 5, '5ms'),
      matchMessage('capacity.queue:', 0, '0.5'),
    ],
  },
];

const TOPOLOGIES: readonly BadScenario[] = [
  {
    mistake: 'no servers',
    yaml: 'topology: { servers: @@0 }',
    expected: [matchMessage('topology.servers:', 1, 64, 0)],
  },
  {
    mistake: 'more keys and a larger weight than a run can list',
    yaml: 'workload: { mix: { read: @@20000 }, keys: @@2000000 }',
    expected: [
      matchMessage('workload.mix.read:', 10_000),
      matchMessage('workload.keys:', 1_000_000),
    ],
  },
  {
    mistake: 'more random faults than a run can draw',
    yaml: 'duration: @@1d\nfaults: default',
    expected: [matchMessage('duration:', 100_000, 'gap')],
  },
  {
    mistake: 'more than 64 servers',
    yaml: 'topology: { servers: @@65 }',
    expected: [matchMessage('topology.servers:', 1, 64, 65)],
  },
  {
    mistake: 'duplicate node names, and a reserved one',
    yaml: 'topology: { servers: [a, b, @@a, @@leader], clients: [@@b, c] }',
    expected: [
      matchMessage('topology.servers[2]:', '"a"'),
      matchMessage('topology.servers[3]:', '"leader"'),
      matchMessage('topology.clients[0]:', '"b"'),
    ],
  },
  {
    mistake: 'a workload without clients',
    yaml: 'topology: { servers: 3, clients: 0 }\n@@workload: { mix: { read: 1 } }',
    expected: [matchMessage('workload:', 'topology.clients')],
  },
  {
    mistake: 'more voters than servers',
    yaml: 'config: { @@voters: 9 }',
    expected: [matchMessage('config.voters:', 9, 0, 3)],
  },
];

export const BAD_SCENARIOS: readonly BadScenario[] = [
  ...FILES,
  ...KEYS,
  ...VALUES,
  ...FORMS,
  ...CAPACITIES,
  ...TOPOLOGIES,
  ...CONFIGS,
];
