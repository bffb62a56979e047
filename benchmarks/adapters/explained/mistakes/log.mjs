import { editIn, program } from './edits.mjs';

const raft = editIn('raft.mjs');
const store = editIn('store.mjs');
const adapter = editIn('adapter.mjs');
const mesh = editIn('mesh.mjs');

const BASE_TEXT =
  'The servers run Raft: they elect a leader, which replicates commands and commits them. Each server appends its term and vote to the file `vote` and its entries to the file `log`, and fsyncs each record before it goes on.';
const RAFT = {
  template: 'log',
  design: `${BASE_TEXT} At each start it replaces both files with a compact copy.`,
};
const COMPACTING = {
  template: 'log',
  design: `${BASE_TEXT} It replaces both files with a compact copy at each start, and the log also after every four records.`,
  feature: [
    store('  log = [];\n', '  log = [];\n  appended = 0;\n'),
    store(
      'this.append(this.logFile, [length, entries]);',
      "this.append(this.logFile, [length, entries]);\n    if (++this.appended % 4 === 0) this.logFile = this.rewrite('log', [0, this.log]);",
    ),
  ],
};
const OVER_TCP = {
  template: 'log',
  design:
    'The servers run Raft, and keep their votes and entries in files. Each sends its messages as lines of JSON on one TCP connection to each peer, which answers with a dot when it gets data. A connection that stays silent for 400 ms is closed, and connections are opened on demand.',
  feature: [
    program('mesh.mjs'),
    adapter(
      'import { Raft }',
      "import { createSender, listen } from './mesh.mjs';\nimport { Raft }",
    ),
    adapter(
      'directory, send, apply, lead }) {',
      'directory, apply, lead }) {\n  const send = createSender(name);',
    ),
    adapter(
      '  return {\n    // Leave out `send` and `receive` if your library opens its own sockets.\n    receive: (from, message) => raft.receive(from, message),\n',
      '  listen((from, message) => raft.receive(from, message));\n  return {\n',
    ),
  ],
};

export const LOG_MISTAKES = [
  {
    ...RAFT,
    set: 2,
    showsIn: 'messages',
    mistake:
      "A voter compares the candidate's log with its own committed entries, instead of its whole log, and so elects a candidate that lacks entries.",
    edits: [raft('const { length } = this.store.log;', 'const length = this.commitIndex;')],
  },
  {
    ...RAFT,
    showsIn: 'messages',
    mistake:
      'The quorum is computed from the peers instead of all members, so two of four servers count as a majority.',
    edits: [raft('Math.floor(members.length / 2)', 'Math.floor(this.peers.length / 2)')],
  },
  {
    ...COMPACTING,
    showsIn: 'files',
    mistake:
      'After a compaction the server keeps the old descriptor, so later entries go to the replaced file and are gone after a restart.',
    edits: [store('=== 0) this.logFile = this.rewrite', '=== 0) this.rewrite')],
  },
  {
    ...RAFT,
    set: 2,
    showsIn: 'files',
    mistake:
      'After it appends entries to the log, the server fsyncs the vote file instead, so a power loss drops acknowledged entries.',
    edits: [
      store(
        'this.append(this.logFile, [length, entries]);',
        'fs.writeSync(this.logFile, `${JSON.stringify([length, entries])}\\n`);\n    this.sync(this.voteFile);',
      ),
    ],
  },
  {
    ...OVER_TCP,
    showsIn: 'tcp',
    mistake:
      'A closed connection stays in the table of sockets, so the server never connects to that peer again.',
    edits: [mesh('      sockets.delete(peer);\n', '')],
  },
  {
    ...OVER_TCP,
    showsIn: 'tcp',
    mistake:
      'The receiver parses each chunk as one message, although TCP can join or split messages.',
    edits: [
      mesh(
        "      const lines = (rest + chunk).split('\\n');\n      rest = lines.pop();\n      for (const line of lines) receive(...JSON.parse(line));",
        '      receive(...JSON.parse(chunk));',
      ),
    ],
  },
];
