import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';

import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { stringify } from 'yaml';
import { matchMessage } from '../../message.ts';

const LIMIT = 'SPLITBRAIN_EVENT_SECONDS';
const before = process.env[LIMIT];
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-endless-'));
  // Warm up, so that the slow start of a thread's first process does not count towards the limit.
  const { document, file, protocols } = await subjectOf('warm-up', '');
  const scenario = compileScenario(stringify(document), file, protocols);
  await onNextMacrotask(() => runScenario(scenario, { seed: '1' }));
});
beforeEach(() => {
  process.env[LIMIT] = '0.5';
});
afterEach(() => {
  if (before === undefined) Reflect.deleteProperty(process.env, LIMIT);
  else process.env[LIMIT] = before;
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const LOOPS = {
  promises: '(async () => { for (;;) await null; })();',
  ticks: 'const again = () => process.nextTick(again); again();',
};

async function subjectOf(name: string, code: string) {
  const entry = join(folder, `${name}.js`);
  writeFileSync(entry, code);
  const own = simulation({ name, services: { web: { entry } }, duration: '1s' });
  await waitForServices();
  const protocols = { [name]: own.protocol };
  return readSubject(stringify(own.scenario), name, protocols);
}

// The other test has a plain loop.
it.each(Object.entries(LOOPS))('endless execution (%s) aborts only the run', async (kind, loop) => {
  const name = `endless-${kind.replace(' ', '-')}`;
  const { document, file, protocols } = await subjectOf(
    name,
    `setTimeout(() => { ${loop} }, 100);`,
  );
  const scenario = compileScenario(stringify(document), file, protocols);
  const run = onNextMacrotask(() => runScenario(scenario, { seed: '7' }));
  await expect(run).rejects.toThrow(
    matchMessage(/^web /, /0\.1\d\d s/, '0.5 s', 'SPLITBRAIN_EVENT_SECONDS=2', 'seed 7'),
  );
  // The host's globals are restored, and none of the run's ticks is still pending.
  await new Promise((resolve) => setTimeout(resolve, 1));
  expect(Math.random()).toBeLessThan(1);
});

it('an infinite loop fails a simTest with the same message', async () => {
  const entry = join(folder, 'tested.js');
  writeFileSync(entry, 'for (;;);');
  const bodies: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_, body) => bodies.push(body),
    () => 'told',
    {},
  );
  simTest('endless', { services: { web: { entry } }, seed: 1 }, async (sim) => {
    await sim.run('1s');
  });
  await expect(bodies[0]!()).rejects.toThrow(matchMessage(/^web /, 'startup'));
});
