// Bundles the simulator and the suites of a checkout into one file. The checkout stays unchanged.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { rolldown } from 'rolldown';

import { SKIP_LAYER_INDEXES } from '../../tools/build/bundle.mjs';
import { GENERATED_SUITES, STORE_SUITES, SUITES } from './sources.mjs';

export const CACHE = join(import.meta.dirname, '.cache');
/** Older checkouts lack it. */
const GOALS = './search/campaign/goal-tally.ts';

/** `files` replaces the text of some source files. Returns the bundle's path, hash and suites. */
export async function buildSimulator(checkout, files = new Map(), exports = '') {
  const toPath = (name) => join(checkout, `scenarios/core/${name}.yaml`);
  const names = [...SUITES, ...STORE_SUITES.filter((name) => existsSync(toPath(name)))];
  const suites = Object.fromEntries(
    names.map((name) => [name, readFileSync(toPath(name), 'utf8')]),
  );
  for (const name of GENERATED_SUITES)
    suites[name] =
      `{ protocol: ${name}, tags: [swarm-suite], duration: 4s, workload: default, faults: default }`;
  const input = join(checkout, 'src/benchmark-entry.js');
  const texts = new Map([...files].map(([file, text]) => [join(checkout, file), text]));
  texts.set(
    input,
    `export { DEFAULT_PLAN, readSubject, SeedRunner } from './search/index.ts';
     export { compileDocument, generateDocument, parseSeeds, runCampaign } from './search/index.ts';
     export { AmbientGuard } from './sim/index.ts';
     export { listFailures } from './search/campaign/signature.ts';
     ${existsSync(join(checkout, 'src', GOALS)) ? `export * from '${GOALS}';` : ''}
     export { getOutcome, runScenario, World } from './scenario/index.ts';
     export { EXTENSION_POINTS } from './scenario/extend/extension-points.ts';
     export { defineProtocol, getProtocolOptions } from './protocols/index.ts';
     ${exports}
     export const SUITE_TEXTS = ${JSON.stringify(suites)};`,
  );
  const build = await rolldown({
    ...SKIP_LAYER_INDEXES,
    input,
    cwd: checkout,
    platform: 'node',
    // The main file of this package loads its parts with a `require` that no bundler follows.
    resolve: {
      alias: { 'jsonc-parser': join(checkout, 'node_modules/jsonc-parser/lib/esm/main.js') },
    },
    logLevel: 'silent',
    plugins: [
      { name: 'texts', resolveId: (id) => (id === input ? id : null), load: (id) => texts.get(id) },
    ],
  });
  const { output } = await build.generate({
    keepNames: true,
    codeSplitting: false,
    comments: false,
  });
  await build.close();
  const hash = createHash('sha256').update(output[0].code).digest('hex').slice(0, 16);
  const path = join(CACHE, `${hash}.mjs`);
  mkdirSync(CACHE, { recursive: true });
  // Another measurement may be loading the same bundle.
  writeFileSync(`${path}.${process.pid}`, output[0].code);
  renameSync(`${path}.${process.pid}`, path);
  return { path, hash, suites: Object.keys(suites) };
}
