#!/usr/bin/env node
// A node for Maelstrom's workload `broadcast`. It repeats each message until its neighbours have it.
import { createInterface } from 'node:readline';

const RETRY_MS = 300;
const known = new Set();
/** The messages that each neighbour has not acknowledged. */
const unacknowledged = new Map();
let self;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));

function learn(message) {
  if (known.has(message)) return;
  known.add(message);
  for (const messages of unacknowledged.values()) messages.add(message);
}

/** Each handler returns the fields of its reply. */
const handlers = {
  init({ node_id }) {
    self = node_id;
  },
  topology({ topology }) {
    for (const neighbour of topology[self]) unacknowledged.set(neighbour, new Set(known));
  },
  broadcast: ({ message }) => learn(message),
  read: () => ({ messages: [...known] }),
  gossip({ messages }) {
    messages.forEach(learn);
    return { messages };
  },
};

setInterval(() => {
  for (const [neighbour, messages] of unacknowledged)
    if (messages.size > 0) send(neighbour, { type: 'gossip', messages: [...messages] });
}, RETRY_MS);

for await (const line of createInterface({ input: process.stdin })) {
  const { src, body } = JSON.parse(line);
  if (body.type === 'gossip_ok')
    for (const message of body.messages) unacknowledged.get(src).delete(message);
  else {
    const fields = handlers[body.type](body);
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  }
}
