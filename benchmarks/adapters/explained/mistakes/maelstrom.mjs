import { copy, editIn, program, simulation } from './edits.mjs';

const node = editIn('node.mjs');

const COUNTER = simulation("workload: 'broadcast'", "workload: 'g-counter', keepsState: true");
const BROADCAST = {
  template: 'maelstrom',
  design:
    'The nodes of a Maelstrom broadcast form a grid, and keep their messages in memory. Every 300 ms, a node gossips to each neighbour the messages that it knows and the neighbour has not acknowledged. A read returns all messages that the node knows.',
};
const PAXOS = {
  template: 'maelstrom',
  design:
    'Maelstrom nodes run one round of Paxos, in memory, for each operation on a key. The node that gets a request sends `prepare` with a new ballot, and takes the most recently accepted value among the replies of a majority. It applies the operation to that value, and replies once a majority has accepted the result.',
  feature: [
    copy('paxos.mjs', 'node.mjs'),
    simulation("workload: 'broadcast'", "workload: 'lin-kv'"),
  ],
};
const TALLY = {
  template: 'maelstrom',
  design:
    'Maelstrom nodes keep a grow-only counter, and a read returns the sum of the totals of all nodes. A node makes its own total durable, with a temporary file and a rename, before it confirms an addition. Every 300 ms it gossips that total to its peers, which keep the highest that they have seen in memory.',
  feature: [program('tally.mjs', 'node.mjs'), COUNTER],
};
const JOURNAL = {
  template: 'maelstrom',
  design:
    'Maelstrom nodes keep a grow-only counter, and gossip their own totals every 300 ms. A node adds each addition to the file `journal` and fsyncs it before it replies. At its start and after every fourth addition, it saves its total in the file `snapshot` and then empties the journal; a restart reads both.',
  feature: [copy('counter.mjs', 'node.mjs'), COUNTER],
};

export const MAELSTROM_MISTAKES = [
  {
    ...PAXOS,
    showsIn: 'messages',
    mistake:
      'The proposer chooses among the replies by their promised ballot, which is equal in all, so it builds on its own value instead of the latest accepted one.',
    edits: [node('b.accepted > a.accepted', 'b.promised > a.promised')],
  },
  {
    ...TALLY,
    showsIn: 'messages',
    mistake:
      'A node gossips its total only once after each change, so a peer that misses that message or restarts never gets it.',
    edits: [
      node(
        'setInterval(() => {\n',
        'let previous;\nsetInterval(() => {\n  if (total === previous) return;\n  previous = total;\n',
      ),
    ],
  },
  {
    ...BROADCAST,
    set: 2,
    showsIn: 'messages',
    mistake:
      'A node records the messages that it gets by gossip without queueing them for its own neighbours, so they travel only one hop.',
    edits: [
      node('messages.forEach(learn);', 'for (const message of messages) known.add(message);'),
    ],
  },
  {
    ...TALLY,
    showsIn: 'files',
    mistake:
      'The node does not await the write of its total, so it confirms an addition that a crash then loses.',
    edits: [node('await store(delta);', 'store(delta);')],
  },
  {
    ...JOURNAL,
    showsIn: 'files',
    mistake:
      'Each addition overwrites the journal instead of appending to it, so a restart loses the earlier additions since the snapshot.',
    edits: [node('fs.appendFileSync(', 'fs.writeFileSync(')],
  },
  {
    ...JOURNAL,
    set: 2,
    showsIn: 'files',
    mistake:
      'The journal is emptied before the snapshot is saved, so a crash between the two loses its additions.',
    edits: [
      node("  fs.writeFileSync('journal', '');\n  sync('journal');\n", ''),
      node(
        'function saveSnapshot() {\n',
        "function saveSnapshot() {\n  fs.writeFileSync('journal', '');\n  sync('journal');\n",
      ),
    ],
  },
];
