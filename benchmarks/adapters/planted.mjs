// Measures how quickly the suite finds each bug of examples/own-raft through its adapter.
// Usage: node benchmarks/adapters/planted.mjs FIRST..LAST [bug ...]
import { spawnSync } from 'node:child_process';

import { BUGS } from '../../examples/own-raft/bugs.mjs';

const [seeds, ...selected] = process.argv.slice(2);
const FLAGS = '-j 0 --bail --no-shrink --no-state --no-files --verify-determinism 0 --json'.split(
  ' ',
);
const PRINT_CPU = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))`;

for (const bug of selected.length > 0 ? selected : Object.keys(BUGS)) {
  const target = `examples/own-raft/bugs.sim.mjs:${bug}`;
  const command = [
    '--import',
    PRINT_CPU,
    'bin/splitbrain.js',
    'fuzz',
    target,
    '--seeds',
    seeds,
    ...FLAGS,
  ];
  const { stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  const { user, system } = JSON.parse(stderr.trim().split('\n').at(-1));
  const { runs, buckets } = JSON.parse(stdout).tally;
  const cpuSeconds = Math.round((user + system) / 1e6);
  console.log(JSON.stringify({ bug, runs, cpuSeconds, found: Object.keys(buckets) }));
}
