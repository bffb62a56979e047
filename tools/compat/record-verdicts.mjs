// Records the verdicts and exit codes that a release gives for the files of its record:
//
//   node tools/compat/record-verdicts.mjs <release> <built checkout of that release>
//
// record.mjs runs it last. Run it again for every release after you add a history or a stored file.
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { HISTORY_CHECKS } from './histories.mjs';
import {
  createProject,
  listReleasesWith,
  listStoredRuns,
  locateRecord,
  readPrograms,
} from './records.mjs';
import { verdictsOf } from './surface.mjs';

const SMALL_RUN = '.splitbrain/resolved/2pc-1.s1-17.yaml';

const [release, checkout] = process.argv.slice(2);
if (checkout === undefined)
  throw new Error('usage: node tools/compat/record-verdicts.mjs <release> <built checkout>');
const bin = resolve(checkout, 'bin', 'splitbrain.js');
const cwd = createProject(release);
const programs = listReleasesWith('programs.json.gz').includes(release)
  ? Object.keys(readPrograms(release).scenarios)
  : ['with-servers.yaml'];
const commands = [
  ...HISTORY_CHECKS.map((args) => ['check', ...args]),
  ...listStoredRuns(cwd).map((run) => ['replay', run]),
  ...programs.map((file) => ['run', file, '--no-files']),
  ...(existsSync(join(cwd, SMALL_RUN)) ? [['run', SMALL_RUN, '--no-files']] : []),
  ['merge', 'shard-1.json', 'shard-2.json'],
  ['corpus', 'verify'],
];

const lines = commands.flatMap((args) => {
  const options = { cwd, encoding: 'utf8', maxBuffer: Infinity };
  const { status, stdout, stderr } = spawnSync(process.execPath, [bin, ...args, '--json'], options);
  if (status !== null && status < 64) {
    const result = { exitCode: status, verdicts: verdictsOf(JSON.parse(stdout)) };
    return `${JSON.stringify(args.join(' '))}: ${JSON.stringify(result)}`;
  }
  // An earlier release may lack a format or an option for histories.
  if (args[0] !== 'check') throw new Error(`${args.join(' ')} ended with ${status}\n${stderr}`);
  console.log(`not supported: ${args.join(' ')}`);
  return [];
});
writeFileSync(join(locateRecord(release), 'verdicts.json'), `{\n${lines.join(',\n')}\n}\n`);
rmSync(cwd, { recursive: true });
