// A Maelstrom node for lin-kv, which n0 serves alone, and for g-set and g-counter. MODE adds a mistake.
const fs = require('node:fs');
const { createInterface } = require('node:readline');

const { MODE, WORKLOAD, CODE, PRINT, LATER, REPLY, MISSING = 20, MISMATCH = 22 } = process.env;
const { SHUTDOWN } = process.env;
const BIG = '18446744073709551615';
const data = fs.existsSync('data') ? JSON.parse(fs.readFileSync('data', 'utf8') || '{}') : {};
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));

function save() {
  fs.writeFileSync('next', JSON.stringify(data), { flush: MODE !== 'no-fsync' });
  fs.renameSync('next', 'data');
  if (MODE !== 'no-fsync') fs.fsyncSync(fs.openSync('.', 'r'));
}

function serveKey({ type, key, value, from, to }) {
  if (!Number.isInteger(key) || from === null) throw new TypeError('not a request of lin-kv');
  if (type !== 'write' && !(key in data))
    return { type: 'error', code: type === 'cas' ? Number(MISSING) : 20 };
  if (MODE === 'drops-zero' && value === 0) return {};
  if (type === 'read') return MODE === 'wrong-field' ? { result: 1 } : { value: data[key] };
  if (type === 'cas' && data[key] !== from) return { type: 'error', code: Number(MISMATCH) };
  // A retry would succeed, and so hide that the error was wrong.
  const isRetry = data[key] === (value ?? to);
  data[key] = value ?? to;
  save();
  return CODE && !isRetry && type === 'write' && data[key] % 3 === 0
    ? { type: 'error', code: Number(CODE) }
    : {};
}

function serveCollection({ type, msg_id, element, delta, message }, client) {
  const value = element ?? delta ?? message;
  if (type !== 'read' && (MODE !== 'drops-zero' || value)) data[`${client} ${msg_id}`] = value;
  if (CODE && type !== 'read' && msg_id === 2) return { type: 'error', code: Number(CODE) };
  const all = Object.values(data).filter((one) => one !== undefined);
  if (WORKLOAD === 'broadcast') return { messages: all };
  return { value: WORKLOAD === 'g-set' ? all : all.reduce((sum, one) => sum + one, 0) };
}

async function spin() {
  for (;;) await null;
}

function start({ node_id: self, node_ids: nodes }) {
  if (PRINT) console.log(PRINT);
  if (LATER && self === 'n1') setTimeout(() => console.log(LATER), 500);
  if (MODE === 'spins' && self === 'n1') setTimeout(spin, 500);
  if (self === 'n0' || MODE === 'all-lead') console.error('splitbrain: leader 1');
  console.log(`{"src":"${self}","dest":"n0","body":{"big":${BIG}}}`);
  if (WORKLOAD === 'lin-kv') return;
  const peers = nodes.slice(0, MODE === 'forgets-last' ? -1 : undefined);
  setInterval(() => peers.forEach((peer) => send(self, peer, { data })), 100);
}

function receive(line) {
  const { src, dest, body } = JSON.parse(line);
  const reply = (fields) =>
    send(dest, src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  if (body.big) require('node:assert').match(line, new RegExp(BIG));
  else if (body.data) Object.assign(data, body.data);
  else if (body.type === 'init') reply(start(body));
  else if (body.type === 'topology') reply({});
  else if (body.type === 'shutdown' && SHUTDOWN) reply(JSON.parse(SHUTDOWN));
  else if (REPLY && body.msg_id === 3) reply(JSON.parse(REPLY));
  else if (WORKLOAD !== 'lin-kv') reply(serveCollection(body, src));
  else if (dest === 'n0' || MODE === 'local') reply(serveKey(body));
  else send(src, 'n0', body);
}

if (process.env.STDIN) fs.readFileSync(JSON.parse(process.env.STDIN));
if (require.main === module && MODE !== 'silent')
  createInterface({ input: process.stdin }).on('line', receive);
