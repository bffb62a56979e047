// Prints what clients see while the slot of `b` leaves node 0. The line `ready` asks the test to
// move half of its keys, and `split` to finish the move.
const { connect } = require('node:net');
const { setTimeout: sleep } = require('node:timers/promises');

const [source] = process.env.NODES.split(',');
const KEYS = ['{b}1', '{b}2'];

/** Returns a function that sends a command, if there is one, and resolves to the next bytes. */
function open(address) {
  const [host, port] = address.split(':');
  const socket = connect(Number(port), host);
  const chunks = socket[Symbol.asyncIterator]();
  return async (line) => {
    if (line !== undefined) socket.write(`${line}\r\n`);
    return String((await chunks.next()).value);
  };
}

async function main() {
  const [old, subscriber] = [open(source), open(source)];
  await old(`MSET ${KEYS.join(' 1 ')} 1`);
  await subscriber('SSUBSCRIBE b');
  const blocked = open(source)('BLPOP {b}list 0');
  while (!(await old('INFO clients')).includes('blocked_clients:1')) await sleep(20);
  console.log('ready');
  while ((await old('CLUSTER COUNTKEYSINSLOT 3300')) !== ':1\r\n') await sleep(20);
  const target = (await old('GET {b}new')).trim().split(' ')[2];
  const next = open(target);
  const print = (reply) =>
    console.log(
      reply.replace(target, 'target').replace(source, 'source').replaceAll('\r\n', ' ').trim(),
    );
  const readBoth = `MGET ${KEYS.join(' ')}`;
  [await old(`GET ${KEYS[0]}`), await old(`GET ${KEYS[1]}`)].sort().forEach(print);
  for (const line of [readBoth, 'SET {b}new 1', 'SPUBLISH b hi']) print(await old(line));
  for (const line of [readBoth, 'ASKING', readBoth, 'SPUBLISH b hi']) print(await next(line));
  print(await subscriber());
  console.log('split');
  print(await subscriber());
  print(await blocked);
  for (const node of [old, next])
    for (const line of [readBoth, 'SPUBLISH b hi']) print(await node(line));
  process.exit(0);
}

main();
