import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { useCliProcess } from '../e2e/cli-process.ts';

const cli = useCliProcess();

const EXAMPLES = join(import.meta.dirname, '../../examples');
/** The examples that users copy, because they need packages. */
const COPIED = [
  { paths: ['tickets', 'tickets.sim.js'], scenario: 'tickets.sim.js:tickets-fixed' },
  ...readdirSync(join(EXAMPLES, 'failover')).map((name) => ({
    paths: [`failover/${name}`],
    scenario: `${name}/${name}.sim.js:${name}-fixed`,
  })),
];

it.for(COPIED)('$scenario passes in a CommonJS project', async ({ paths, scenario }) => {
  const project = new Workshop();
  onTestFinished(() => project.remove());
  project.write('package.json', '{ "type": "commonjs" }');
  symlinkSync(join(import.meta.dirname, '../packages/node_modules'), project.path('node_modules'));
  for (const path of paths)
    cpSync(join(EXAMPLES, path), project.path(basename(path)), { recursive: true });
  const { code, stdout, stderr } = await cli.run(project, ['run', scenario]);
  expect(code, stdout + stderr).toBe(0);
});
