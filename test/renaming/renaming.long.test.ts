// A verdict follows from what a service does, so other words for the same behavior do not change it.
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { copyRenamed, type Sources } from './rename.ts';
import { EXPERIMENTS, fuzz, ROOT, selectExperiment } from './verdicts.ts';
import { VOCABULARIES } from './vocabularies.ts';

interface Service {
  /** The simulation file, relative to `test`. */
  readonly file: string;
  readonly sources: Sources;
}

const small = (name: string): Service => ({
  file: 'renaming/words.sim.js',
  sources: { own: [`renaming/services/${name}.mjs`], shared: ['renaming/words.sim.js'] },
});
const STUCK: Service = {
  file: 'renaming/resilience.sim.js',
  sources: {
    own: ['renaming/resilience.sim.js'],
    shared: ['services/fault-tolerance/programs/{api,redis-client}.mjs'],
  },
};

test.for<[name: string, words: string, violated: string[], Service, search: string[]]>([
  // The responses in this vocabulary are also wrapped in an envelope.
  ['late-key-race', 'failures', ['requests-linearizable'], small('late-key'), selectExperiment(1)],
  // A correct service, whose statuses sound as if the order had been cancelled.
  ['marked-order', 'failures', [], small('marked-order'), EXPERIMENTS],
  // Error messages in other languages.
  ['stuck-write', 'foreign', ['requests-recover'], STUCK, ['--seeds', '1']],
])('%s in %s violates %j', async ([name, words, violated, { file, sources }, search]) => {
  // The copy stays, so that a failure can be examined.
  const copy = `${name}-in-${words}`;
  const folder = `.cache/renaming/${copy}`;
  copyRenamed(sources, VOCABULARIES[words]!, join(ROOT, folder), words === 'failures');
  expect(await fuzz(`${folder}/${file}:${copy}-${name}`, search)).toEqual({
    exitCode: violated.length,
    violated,
  });
});
