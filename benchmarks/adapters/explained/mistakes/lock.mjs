import { editIn, entry, program, simulation } from './edits.mjs';

const election = editIn('election.ts');
const server = editIn('lock-server.mjs');
const client = editIn('lock-client.mjs');

const withServices = (text) => [
  simulation("import { redis } from 'splitbrain/services';\n", ''),
  simulation(
    "  // Or zookeeper(), etcd() or postgres(). For RedLock, write [redis({ ... }), 3].\n  services: { cache: redis({ persistence: 'always' }) },\n",
    text,
  ),
  simulation(
    '    // Redis expires keys by its wall clock. Remove this line to see two holders.\n',
    '',
  ),
];
const ELECTION = {
  template: 'lock',
  design:
    'Peers elect a leader without a lock server. A candidate sends Ask to the others, and leads for 0.9 s from then if a majority, which includes itself, has voted for it; the leader repeats this about three times a second. A vote is a promise not to vote for another server for one second.',
  feature: [...entry('election.ts'), ...withServices('')],
};
const LOCK_SERVER = {
  template: 'lock',
  design:
    'One server grants leases of one second with increasing fencing tokens, and clients acquire, renew and release them with lines of JSON over TCP. A client holds the lock for 0.95 s from its last successful request. The server keeps leases in memory and reserves tokens in blocks of three, each with an empty file; after a restart it waits one second, and continues after the reserved tokens.',
  feature: [
    ...entry('lock-client.mjs'),
    program('lock-server.mjs'),
    ...withServices("  services: { locks: { entry: './lock-server.mjs', restart: 'always' } },\n"),
  ],
};

export const LOCK_MISTAKES = [
  {
    ...ELECTION,
    showsIn: 'messages',
    mistake:
      'A repeated vote for the same candidate does not extend the promise, so the voter votes for another server while the renewed lease is valid.',
    edits: [
      election(
        '    promise = { to: candidate',
        '    if (promise.to !== candidate) promise = { to: candidate',
      ),
    ],
  },
  {
    ...ELECTION,
    set: 2,
    showsIn: 'messages',
    mistake:
      'A candidate counts its own vote without making a promise to itself, so it also votes for a rival.',
    edits: [election('    if (!grant(name)) return;\n', '')],
  },
  {
    ...LOCK_SERVER,
    showsIn: 'files',
    mistake:
      'The file of a block is named after the start of the block instead of its end, so a restarted server repeats tokens.',
    edits: [server('${limit}.tokens', '${lastToken}.tokens')],
  },
  {
    ...LOCK_SERVER,
    set: 2,
    showsIn: 'files',
    mistake:
      'A restarted server takes the last file in alphabetical order for the highest block, so it prefers 9 to 12 and repeats tokens.',
    edits: [
      server(
        'Math.max(0, ...reserved.map((name) => parseInt(name)))',
        "parseInt(reserved.sort().at(-1) ?? '0')",
      ),
    ],
  },
  {
    ...LOCK_SERVER,
    showsIn: 'tcp',
    mistake: 'The client extends its lease after any reply to a renewal, even a refusal.',
    edits: [client('if (reply?.ok)', 'if (reply)')],
  },
  {
    ...LOCK_SERVER,
    showsIn: 'tcp',
    mistake:
      'The server frees a lock when the connection that acquired it closes, although the client holds it until its lease ends.',
    edits: [
      server(
        '      const reply = execute(request);\n',
        "      const reply = execute(request);\n      if (reply.token) socket.on('close', () => execute({ ...request, ...reply, type: 'release' }));\n",
      ),
    ],
  },
];
