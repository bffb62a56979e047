import { matchMessage } from '../../message.ts';
import type { BadScenario } from './bad-scenarios.ts';

const fault = (...lines: readonly string[]): string =>
  ['faults:', ...lines.map((line) => `  - ${line}`)].join('\n');

/** Invalid faults, and triggers that can never fire. */
export const BAD_FAULTS: readonly BadScenario[] = [
  {
    mistake: 'duplicate ids among faults, steps and default step ids',
    yaml:
      fault(
        '{ id: f1, kind: kill, target: n1, for: 1s }',
        '{ @@id: f1, kind: kill, target: n2, for: 1s }',
        '{ id: op2, kind: kill, target: n3, for: 1s }',
      ) + '\nscript:\n  - { @@id: f1, client: c1, do: read }\n  - @@{ client: c1, do: read }',
    expected: [
      matchMessage('faults[1].id:', '"f1"'),
      matchMessage('script[0].id:', '"f1"'),
      matchMessage('script[1].id:', '"op2"'),
    ],
  },
  {
    mistake: 'unknown nodes in faults, steps, links and clocks',
    yaml:
      fault(
        '{ id: f1, kind: isolate, target: @@n4 }',
        '{ id: f2, kind: isolate, target: [n1, @@m2] }',
        '{ id: f3, kind: partition, groups: [[n1], [n2, @@n9]] }',
        '{ id: f4, kind: one-way, from: @@leadr, to: c1 }',
        '{ id: f5, kind: links, links: [[n1, @@x], @@[n2, n2]] }',
      ) +
      '\nscript:\n  - { client: @@n1, do: read }\nnetwork: { links: [{ from: @@n7, to: n1 }] }\nclocks: { @@n8: { offset: 1s } }',
    expected: [
      matchMessage('faults[0].target:', '"n4"', '"n1"'),
      matchMessage('faults[1].target[1]:', '"m2"', '"n2"'),
      matchMessage('faults[2].groups[1][1]:', '"n9"', '"n1"'),
      matchMessage('faults[3].from:', '"leadr"', '"leader"'),
      matchMessage('faults[4].links[0][1]:', '"x"', '"n1"'),
      matchMessage('faults[4].links[1]:', '"n2"'),
      matchMessage('script[0].client:', '"n1"', '"c1"'),
      matchMessage('network.links[0].from:', '"n7"', '"n1"'),
      matchMessage('clocks.n8:', '"n8"', '"n1"'),
    ],
  },
  {
    mistake: 'targets that need more nodes than the topology has',
    yaml:
      'topology: { servers: 2, clients: 0 }\n@@workload: { mix: { read: 1 } }\n' +
      fault(
        '{ id: f1, kind: isolate, target: @@random 3 }',
        '{ id: f2, kind: isolate, target: @@minority }',
        '{ id: f3, @@kind: bridge }',
        '{ id: f4, @@kind: ring }',
        '{ id: f5, kind: pause, target: @@clients }',
        '{ id: f6, kind: pause, target: @@random 1 client }',
      ) +
      '\nnemesis: @@clients',
    expected: [
      matchMessage('workload:'),
      matchMessage('faults[0].target:', '"random 3"', 2, 1),
      matchMessage('faults[1].target:', 2, 'topology.servers'),
      matchMessage('faults[2].kind:', 3, 2),
      matchMessage('faults[3].kind:', 4, 2),
      matchMessage('faults[4].target:'),
      matchMessage('faults[5].target:', '"random 1 client"', 0),
      matchMessage('nemesis:', 'isolate-client'),
    ],
  },
  {
    mistake: 'a node in two groups of a partition',
    yaml: fault('{ id: f1, kind: partition, groups: [[n1, n2], [@@n2, n3]] }'),
    expected: [matchMessage('faults[0].groups[1][0]:', '"n2"')],
  },
  {
    mistake: 'start times after the fault phase, and zero-length faults',
    yaml:
      fault(
        '{ id: f1, kind: isolate, target: n1, @@at: 2s }',
        '{ id: f2, kind: isolate, target: n1, when: { mark: leader }, @@after: 3s }',
        '{ id: f3, kind: isolate, target: n1, at: 1s, @@until: 500ms }',
        '{ id: f4, kind: isolate, target: n1, @@for: 0s }',
        '{ id: f5, kind: isolate, target: n1, for: 1s, @@until: 2s }',
        '{ id: f6, kind: isolate, target: n1, @@at: 1s, when: { mark: leader } }',
        '{ id: f7, kind: isolate, target: n1, @@after: 1s }',
      ) +
      '\nscript:\n  - { client: c1, do: read, @@at: 9s }\nnemesis: { from: @@2s }\nworkload: { mix: { read: 1 }, from: @@3s }',
    expected: [
      matchMessage('faults[0].at:', '2s', 'duration'),
      matchMessage('faults[1].after:', '3s', 'duration'),
      matchMessage('faults[2].until:', 'for'),
      matchMessage('faults[3].for:'),
      matchMessage('faults[4].until:', 'for', 'until'),
      matchMessage('faults[5].at:', 'at', 'when', 'after'),
      matchMessage('faults[6].after:', 'after', 'when', 'when:', 'at:'),
      matchMessage('script[0].at:', '9s', 'duration'),
      matchMessage('nemesis.from:', 'duration'),
      matchMessage('workload.from:', 'duration'),
    ],
  },
  {
    mistake: 'triggers that refer to unknown names',
    yaml:
      'maxEvents: 1000\n' +
      fault(
        '{ id: f1, kind: kill, target: n1, when: { mark: @@laeder } }',
        '{ id: f2, kind: kill, target: n1, when: { mark: leader, node: @@n5 } }',
        '{ id: f3, kind: kill, target: n1, when: { message: @@AppendEntrys } }',
        '{ id: f4, kind: kill, target: n1, when: { message: AppendEntries, from: @@n5 } }',
        '{ id: f5, kind: kill, target: n1, when: { event: @@1001 } }',
        '{ id: f6, kind: kill, target: n1, when: { fault: @@f77, is: started } }',
        '{ id: f7, kind: kill, target: n1, when: { operation: @@w1, is: invoked } }',
      ),
    expected: [
      matchMessage('faults[0].when.mark:', '"laeder"', '"leader"'),
      matchMessage('faults[1].when.node:', '"n5"', '"n1"'),
      matchMessage('faults[2].when.message:', '"AppendEntrys"', '"AppendEntries"'),
      matchMessage('faults[3].when.from:', '"n5"', '"n1"'),
      matchMessage('faults[4].when.event:', 1000, 'maxEvents'),
      matchMessage('faults[5].when.fault:', '"f77"', '"f7"'),
      matchMessage('faults[6].when.operation:', '"w1"'),
    ],
  },
  {
    mistake: 'triggers that form a cycle or wait for a fault that never ends',
    yaml:
      fault(
        '{ id: f1, kind: kill, target: n1, for: 1s, when: { fault: @@f1, is: ended } }',
        '{ id: f2, kind: kill, target: n1, for: 1s, @@when: { fault: f3, is: started } }',
        '{ id: f3, kind: kill, target: n1, for: 1s, @@when: { fault: f2, is: ended } }',
        '{ id: f4, kind: kill, target: n1 }',
        '{ id: f5, kind: kill, target: n1, when: { fault: @@f4, is: ended } }',
        '{ id: f6, kind: kill, target: n1, until: { when: { fault: @@f6, is: started } } }',
        '{ id: f7, kind: kill, target: n1, @@when: { operation: w1, is: completed } }',
      ) +
      '\nscript:\n  - { id: w1, client: c1, do: read, @@when: { fault: f7, is: started } }\n  - { id: w2, client: c1, do: read, when: { operation: @@w2, is: invoked } }',
    expected: [
      matchMessage('faults[0].when.fault:', 'f1'),
      matchMessage('faults[1].when:', 'f2', 'f3'),
      matchMessage('faults[2].when:', 'f3', 'f2'),
      matchMessage('faults[4].when.fault:', 'f4', 'for', 'until'),
      matchMessage('faults[5].until.when.fault:', 'f6'),
      matchMessage('faults[6].when:', 'f7', 'w1'),
      matchMessage('script[0].when:', 'w1', 'f7'),
      matchMessage('script[1].when.operation:', 'w2'),
    ],
  },
  {
    mistake: 'two triggers in one',
    yaml: fault('{ id: f1, kind: kill, target: n1, when: { mark: leader, @@fault: f2 } }'),
    expected: [matchMessage('faults[0].when.fault:', '"fault"')],
  },
  {
    mistake: 'a messages fault without effect, and an unknown message type',
    yaml: fault(
      '{ id: f1, @@kind: messages }',
      '{ id: f2, kind: messages, drop: 5%, types: [@@Vote] }',
    ),
    expected: [
      matchMessage('faults[0].kind:'),
      matchMessage(
        'faults[1].types[0]:',
        '"Vote"',
        'RequestVote',
        'RequestVoteReply',
        'RequestPreVote',
        'RequestPreVoteReply',
        'AppendEntries',
        'AppendEntriesReply',
        'InstallSnapshot',
        'InstallSnapshotReply',
        'TimeoutNow',
        'ReadIndexRequest',
        'ReadIndexReply',
        'ForwardRequest',
        'ForwardReply',
        'ClientRequest',
        'ClientReply',
        'TransferLeadership',
        'ChangeMembership',
        'LeaveJoint',
      ),
    ],
  },
];
