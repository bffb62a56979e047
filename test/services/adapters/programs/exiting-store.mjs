// One server with an append-only file. The variables choose how it reacts to errors, and its bugs.
import fs from 'node:fs';
import { open } from 'node:fs/promises';

const { ON_EIO = 'exit', ON_READ, ON_WRITE, ON_RESTART, ON_CLIENT, LATER } = process.env;
const raise = (error) => {
  throw error;
};
const ACTIONS = {
  throw: raise,
  wrap: (cause) => raise(new Error('write failed', { cause })),
  exit: () => process.exit(3),
  'exit 0': () => process.exit(0),
  'exit soon': () => void setTimeout(() => process.exit(3), 5),
  panic: () => new Promise(() => process.nextTick(raise, 'panic')),
  typo: () => fs.missing(),
  'wrapped typo': () => Promise.resolve().then(ACTIONS.typo).catch(ACTIONS.wrap),
  'refused typo': (refuse) => Promise.resolve().then(ACTIONS.typo).catch(refuse),
  'late typo': () => new Promise((resolve) => setTimeout(resolve, 500)).then(ACTIONS.typo),
  'uncaught typo': () => new Promise(() => process.nextTick(ACTIONS.typo)),
  'handled typo': () => process.on('uncaughtException', ACTIONS.exit) && ACTIONS['uncaught typo'](),
  'library typo': async () => (await import('./gossip-store.mjs')).server(),
  fetch: () => Math.random() < 0.3 && fetch('http://n1:8000'),
};
if (ON_CLIENT && (await import('node:os')).hostname() === 'c1' && !fs.existsSync('/tmp/ran')) {
  fs.writeFileSync('/tmp/ran', '');
  setTimeout(ACTIONS[ON_CLIENT], 100);
}

export async function server({ directory }) {
  const path = `${directory}/log`;
  const isRestart = fs.existsSync(path);
  const data = {};
  for (const line of isRestart ? fs.readFileSync(path, 'utf8').split('\n') : [])
    try {
      Object.assign(data, JSON.parse(line));
    } catch {
      break;
    }
  const file = await open(`${path}.new`, 'w');
  const append = (record) => fs.writeSync(file.fd, `${JSON.stringify(record).padEnd(4095)}\n`);
  append(data);
  await file.sync();
  fs.renameSync(`${path}.new`, path);
  fs.fsyncSync(fs.openSync(directory, 'r'));
  const later = isRestart ? ON_RESTART : LATER;
  if (later) setTimeout(ACTIONS[later], 1000);
  return {
    async read({ key, refuse }) {
      await ACTIONS[ON_READ]?.(refuse);
      return data[key];
    },
    write({ key, value }) {
      try {
        append({ [key]: value });
        fs.fsyncSync(file.fd);
      } catch (error) {
        return ACTIONS[ON_EIO](error);
      }
      data[key] = value;
      ACTIONS[ON_WRITE]?.();
    },
  };
}
