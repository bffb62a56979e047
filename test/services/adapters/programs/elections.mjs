// Elections among peers. VARIANT names the design or its bug.
import { connect, createServer } from 'node:net';

import { Raft } from '../../../../examples/own-raft/raft.mjs';
import { Store } from '../../../../examples/own-raft/store.mjs';
import { server as lease } from './lease-election.mjs';

/** The highest server that is alive leads. A connection is its heartbeat. */
function bully({ name, servers, timeoutMs }, silenceMs = timeoutMs) {
  let heardAt = performance.now();
  createServer((socket) => {
    heardAt = performance.now();
    socket.destroy();
  }).listen(7000);
  setInterval(() => {
    for (const host of servers.filter((other) => other < name))
      connect({ host, port: 7000, signal: AbortSignal.timeout(timeoutMs) }).on('error', () => {});
  }, timeoutMs / 3);
  return { isLeader: () => name === servers.at(-1) || performance.now() - heardAt > silenceMs };
}

function terms({ name, servers, directory, send, lead }) {
  const raft = new Raft({ id: name, members: servers, store: new Store(directory), send });
  raft.on('leader', lead);
  return { receive: (from, message) => raft.receive(from, message) };
}

const VARIANTS = {
  lease,
  bully,
  terms,
  'never steps down'(context) {
    const { isLeader, receive } = lease(context);
    let hasWon = false;
    return { receive, isLeader: () => (hasWon ||= isLeader()) };
  },
  'never elects again': (context) => bully(context, Infinity),
  'one term': (context) => terms({ ...context, lead: (term) => context.lead(term && 1) }),
  'async isLeader': () => ({ isLeader: async () => true }),
};

export const server = VARIANTS[process.env.VARIANT];
