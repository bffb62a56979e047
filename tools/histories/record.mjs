// Regenerates the simulated histories in test/histories:
// `npm run build && node tools/histories/record.mjs`. Each verdict is known by construction,
// because the system is either correct or has a bug that the clients always hit.
import { writeFileSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { simulate, writeJsonl } from '../../dist/index.js';
import { FORMATS } from './formats.mjs';
import { gossip } from './gossip.mjs';
import { store } from './store.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const save = (name, text) => writeFileSync(join(root, 'test', 'histories', name), text);

/**
 * Exports two Raft runs: a correct one under faults, and one in which a deposed leader serves
 * reads.
 */
for (const [name, scenario] of [
  ['raft-ok', join(root, 'tools', 'histories', 'raft-faults.yaml')],
  ['raft-stale', 'leader-read-local'],
])
  for (const [format, ending] of [
    ['edn', 'edn'],
    ['porcupine', 'porcupine.json'],
  ]) {
    const args = [join(root, 'bin', 'splitbrain.js'), 'export', scenario, '--format', format];
    save(`${name}.${ending}`, execFileSync(process.execPath, args, { encoding: 'utf8' }));
  }

const eventsOf = (nodes, loss) => {
  const network = { latency: ['1ms', '10ms'], loss };
  const { history } = simulate({ seed: '1', nodes, duration: '3s', network });
  return writeJsonl(history)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
};

/** Generates a register request. Every value is written once, so a stale read cannot look fresh. */
const register = ({ env, known, onlyReads, fresh }) => {
  const mix = onlyReads ? 0 : env.random('mix').between(0, 9);
  if (mix < 4) return { f: 'read' };
  return mix < 7 || typeof known !== 'number'
    ? { f: 'write', value: fresh }
    : { f: 'cas', value: [known, fresh] };
};
const strings = ({ env, onlyReads, fresh }) => {
  const key = String(env.random('key').between(0, 2));
  const f = onlyReads ? 'get' : env.random('mix').pick(['get', 'put', 'append']);
  return f === 'get' ? { f, key } : { f, key, value: `${fresh};` };
};
const lists = ({ env, fresh }) => {
  const key = () => env.random('key').between(0, 2);
  const [read, append] = [key(), key()];
  return {
    f: 'txn',
    value: [
      ['r', read, null],
      ['append', append, fresh],
      ['r', append, null],
    ],
  };
};

for (const hasBug of [false, true]) {
  const suffix = hasBug ? 'stale' : 'ok';
  const stored = (draw, loss) => eventsOf(store({ clients: 5, count: 20, draw, hasBug }), loss);
  const registerEvents = stored(register, '2%');
  save(`register-${suffix}.jsonl`, registerEvents.map((e) => `${JSON.stringify(e)}\n`).join(''));
  save(`register-${suffix}.json`, FORMATS.jsonArray(registerEvents));
  save(`register-${suffix}.history.txt`, FORMATS.historyText(registerEvents));
  save(`register-${suffix}.jepsen.log`, FORMATS.jepsenLog(registerEvents));
  save(`register-${suffix}.2014.log`, FORMATS.oldJepsenLog(registerEvents));
  save(`strings-${suffix}.txt`, FORMATS.keyValueLog(stored(strings, '0%')));
  save(`lists-${suffix}.edn`, FORMATS.historyEdn(stored(lists, '2%')));
  save(
    `broadcast-${hasBug ? 'lost' : 'ok'}.edn`,
    FORMATS.historyEdn(eventsOf(gossip({ count: 20, hasBug }), '0%')),
  );
}
