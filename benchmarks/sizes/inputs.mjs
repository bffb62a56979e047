// Writes a project with the inputs of one size.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const RAFT = {
  protocol: 'raft',
  topology: { servers: 5, clients: 4 },
  nemesis: 'default',
  workload: { mix: { read: 1, write: 1, cas: 1 }, keys: 3 },
};

/** Five clients write at once, and then read the last value at once. */
function formatHistory(operations) {
  const events = [];
  for (let first = 0; first < operations; first += 10)
    for (const f of ['write', 'read'])
      for (const type of ['invoke', 'ok'])
        for (let process = 0; process < 5; process += 1) {
          const read = type === 'ok' ? first + 4 : null;
          events.push({ process, type, f, value: f === 'write' ? first + process : read });
        }
  return events.map((event) => JSON.stringify(event)).join('\n');
}

export function writeInputs(checkout, cwd, size) {
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(checkout, join(cwd, 'node_modules/splitbrain'));
  copyFileSync(join(import.meta.dirname, 'library.mjs'), join(cwd, 'library.mjs'));
  const raft = { ...RAFT, duration: `${5 * size}s` };
  const stale = { ...raft, config: { reads: 'anyLocal' } };
  const files = {
    'raft.yaml': JSON.stringify(raft),
    'stale.yaml': JSON.stringify(stale),
    'short.yaml': JSON.stringify({ ...stale, duration: '5s' }),
    'history.jsonl': formatHistory(2000 * size),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const bin = join(checkout, 'bin/splitbrain.js');
  execFileSync(process.execPath, [bin, 'init', '--adapter', 'log'], { cwd });
}
