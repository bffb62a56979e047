// Tries each design of designs.yaml through `--set`, a file and `sweep`. See README.md.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

import { parse, stringify } from 'yaml';

/** 0.6.0 needs a metric for a sweep. */
const METRICS = { redlock: 'grants', zookeeper: 'grants', '2pc': 'messages', tcc: 'messages' };

const root = join(import.meta.dirname, '../..');
const { values } = parseArgs({
  options: {
    checkout: { type: 'string', default: root },
    out: { type: 'string', default: join(root, '.cache/designs') },
  },
});
const read = (path) => parse(readFileSync(path, 'utf8'));
const resultFile = join(values.out, 'exits.json');
mkdirSync(values.out, { recursive: true });
const exits = existsSync(resultFile) ? read(resultFile) : {};

function listCommands({ suite, config, level, servers }) {
  const base = read(join(root, 'scenarios/core', `${suite}.yaml`));
  const { protocol, topology, duration, workload } = base;
  writeFileSync(
    join(values.out, 'design.yaml'),
    stringify({
      protocol,
      topology: { ...topology, ...(servers && { servers }) },
      config: { ...base.config, ...config },
      duration,
      workload,
      ...(level && { properties: { [level]: 'holds' } }),
    }),
  );
  const changes = Object.entries(config).map(([key, value]) => `config.${key}=${value}`);
  const fuzz = ['--bail', '--no-shrink', '--workers', '1'];
  const sets = [...changes, ...(servers ? [`topology.servers=${servers}`] : [])];
  return {
    set: ['fuzz', suite, ...sets.flatMap((change) => ['--set', change]), ...fuzz],
    file: ['fuzz', 'design.yaml', ...fuzz],
    sweep: [
      'sweep',
      'design.yaml',
      '--over',
      'ties=fifo,shuffled',
      '--metric',
      METRICS[suite] ?? 'requests',
    ],
  };
}

let wrongCount = 0;
for (const [label, designs] of Object.entries(read(join(import.meta.dirname, 'designs.yaml'))))
  for (const design of designs) {
    const name = `${label} ${design.suite} ${JSON.stringify(design.config).replaceAll('"', '')}`;
    const own = (exits[name] ??= {});
    for (const [way, args] of Object.entries(listCommands(design))) {
      const program = resolve(values.checkout, 'bin/splitbrain.js');
      own[way] ??= spawnSync(process.execPath, [program, ...args], { cwd: values.out }).status;
      writeFileSync(resultFile, JSON.stringify(exits));
      if (!(label === 'safe' ? [0] : [1, 2]).includes(own[way])) wrongCount += 1;
    }
    console.log(Object.values(own).join(' '), name);
  }
console.log(`${wrongCount} wrong exit codes`);
process.exitCode = wrongCount === 0 ? 0 : 1;
