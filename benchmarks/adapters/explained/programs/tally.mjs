// A node for the workload `g-counter`. It keeps its own total in a file, and sends it to its peers.
import fs from 'node:fs';
import { open, rename, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';

const GOSSIP_MS = 300;
const peerTotals = new Map();
let total = fs.existsSync('total') ? Number(fs.readFileSync('total', 'utf8')) : 0;
let queue = sync('.');
let self;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));

async function sync(path) {
  const handle = await open(path);
  await handle.sync();
  await handle.close();
}

function store(delta) {
  queue = queue.then(async () => {
    await writeFile('total.new', String(total + delta));
    await sync('total.new');
    await rename('total.new', 'total');
    await sync('.');
    total += delta;
  });
  return queue;
}

/** Each handler returns the fields of its reply. */
const handlers = {
  async init({ node_id, node_ids }) {
    await queue;
    self = node_id;
    for (const peer of node_ids) if (peer !== self) peerTotals.set(peer, 0);
  },
  async add({ delta }) {
    await store(delta);
  },
  read: () => ({ value: peerTotals.values().reduce((sum, one) => sum + one, total) }),
};

setInterval(() => {
  for (const peer of peerTotals.keys()) send(peer, { type: 'gossip', total });
}, GOSSIP_MS);

createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, body } = JSON.parse(line);
  if (self === undefined && body.type !== 'init') return;
  if (body.type === 'gossip') peerTotals.set(src, Math.max(peerTotals.get(src), body.total));
  else {
    const fields = await handlers[body.type](body);
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  }
});
