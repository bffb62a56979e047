import { basename } from 'node:path';

import { expect, it } from 'vitest';

import { PackageCache } from '../../../src/services/lifecycle/package-cache.ts';
import type { RunOptions } from '../../../src/scenario/run/run-options.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { observeProcesses } from '../../../src/services/runtime/index.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { writeService } from '../discovery/run-with-probe.ts';

const FILES = {
  'app/server.mjs': `import { createServer } from 'node:http';
    import greeting from 'greeting';
    import './slow.mjs';
    export const name = 'server';
    createServer((request, response) => response.end(greeting)).listen(3000);`,
  'app/slow.mjs': `await null; export const name = 'slow';`,
  'app/node_modules/greeting/index.js': `module.exports = 'hello';`,
};

/** Returns a function that runs the service once. */
async function defineRun() {
  let body: unknown;
  const { scenario, protocol } = simulation({
    name: 'observed',
    duration: '2s',
    services: { api: { entry: writeService(FILES) } },
    client: async ({ http, wait }) => {
      await wait('1s');
      ({ body } = await http.get('api:3000', '/'));
    },
  });
  await waitForServices();
  const document = { ...scenario, liveness: 'none', faults: [] };
  const compiled = compileDocument({ document, protocols: { observed: protocol } } as never);
  return async (prepare: RunOptions['prepare']) => {
    const { hash } = await onNextMacrotask(() => runScenario(compiled, { seed: '1', prepare }));
    return { hash, body };
  };
}

it('reports each module of a service after its evaluation, without changing the run', async () => {
  const run = await defineRun();
  const modules: unknown[] = [];
  const observed = await run((world) => {
    observeProcesses(world.simulation, ({ node }) => ({
      onModule: (file, exports) => modules.push([node, basename(file), exports.name ?? exports]),
      onUncaught: () => false,
    }));
  });
  expect(modules).toEqual([
    ['api', 'index.js', 'hello'],
    ['api', 'slow.mjs', 'slow'],
    ['api', 'server.mjs', 'server'],
  ]);
  expect(observed).toEqual(await run(undefined));
});

it('neither takes an observed process from the pool nor returns it there', async () => {
  const run = await defineRun();
  const cache = new PackageCache();
  const patch: RunOptions['prepare'] = (world) => {
    cache.prepare(world);
    observeProcesses(world.simulation, () => ({
      onModule: (_file, _exports, replace) => replace?.('patched'),
      onUncaught: () => false,
    }));
  };
  const bodies = [];
  for (const prepare of [cache.prepare, patch, cache.prepare])
    bodies.push((await run(prepare)).body);
  expect(bodies).toEqual(['hello', 'patched', 'hello']);
  expect(cache.isUsed).toBe(true);
});
