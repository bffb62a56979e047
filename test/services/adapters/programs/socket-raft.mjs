// The example Raft on its own TCP connections. It does not report its leaders.
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';

import { Raft } from '../../../../examples/own-raft/raft.mjs';
import { Store } from '../../../../examples/own-raft/store.mjs';

const ignore = () => undefined;

export function server({ name, servers, directory, apply }) {
  const sockets = new Map();
  const send = (to, message) => {
    if (sockets.get(to)?.writable !== true) sockets.set(to, connect(7000, to).on('error', ignore));
    sockets.get(to).write(`${JSON.stringify([name, message])}\n`);
  };
  const raft = new Raft({ id: name, members: servers, store: new Store(directory), send });
  const receive = (line) => line.endsWith('}]') && raft.receive(...JSON.parse(line));
  createServer((input) =>
    createInterface({ input }).on('line', receive).on('error', ignore),
  ).listen(7000);
  return raft.on('commit', apply);
}
