// A verdict follows from what a service does, so other words for the same behavior do not change it.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

import { sample } from '../support/sample.ts';
import { copyRenamed, type Sources } from './rename.ts';
import { EXPERIMENTS, fuzz, PASSED, ROOT, THREE_SEEDS, type Verdicts } from './verdicts.ts';
import { VOCABULARIES } from './vocabularies.ts';

interface Suite {
  /** The simulation file, relative to `test`. */
  readonly file: string;
  readonly search: readonly string[];
  readonly buggy: readonly string[];
  readonly correct: readonly string[];
  readonly locate: (name: string) => Sources;
  /** How many pairs of a service and a vocabulary CI runs. */
  readonly sampleSize: number;
}

function listServices(folder: string): string[] {
  return readdirSync(join(ROOT, 'test', folder))
    .filter((file) => file.endsWith('.js') && !/^catalogue|-worker/.test(file))
    .map((file) => file.replace('.js', ''));
}

const RACES = listServices('experiments/services');
const locateWords = (name: string): Sources => ({
  own: [`renaming/services/${name}.mjs`],
  shared: ['renaming/words.sim.js', 'renaming/services/*.mjs'],
});

const SUITES: Readonly<Record<string, Suite>> = {
  'small experiments': {
    file: 'renaming/words.sim.js',
    search: EXPERIMENTS,
    buggy: ['forgotten-key', 'unpaid-check', 'late-key-retry', 'late-key-race'],
    correct: ['marked-order'],
    locate: locateWords,
    sampleSize: 2,
  },
  'small campaigns': {
    file: 'renaming/words.sim.js',
    search: THREE_SEEDS,
    buggy: ['blind-retry', 'lasting-outage', 'lasting-graphql-error', 'missing-response'],
    correct: ['fail-fast'],
    locate: locateWords,
    sampleSize: 2,
  },
  resilience: {
    file: 'renaming/resilience.sim.js',
    search: ['--seeds', '1'],
    buggy: [
      'stuck-read',
      'stuck-write',
      'rejected-read',
      'hanging-read',
      'leaked-timers',
      'leaked-connections',
      'exiting-worker',
      'idle-worker',
      'abrupt-shutdown',
    ],
    correct: ['reconnecting-api', 'growing-pool', 'resuming-worker', 'draining-shutdown'],
    locate: () => ({
      own: ['renaming/resilience.sim.js'],
      shared: ['scenario/checks/resilience/programs/{api,worker,redis-client}.mjs'],
    }),
    sampleSize: 3,
  },
  experiments: {
    file: 'experiments/catalogue.sim.js',
    search: EXPERIMENTS,
    buggy: RACES,
    correct: [...RACES.map((name) => `${name}-fixed`), ...listServices('experiments/correct')],
    locate: (name) => ({
      own: [`experiments/*/${name.replace(/-fixed$/, '')}{,-worker}.js`],
      shared: ['experiments/**/catalogue*.js', 'experiments/services/lib/*.js'],
    }),
    sampleSize: 1,
  },
  packages: {
    file: 'packages/correct.sim.js',
    search: THREE_SEEDS,
    buggy: [],
    correct: listServices('packages/correct'),
    locate: (name) => ({
      own: [`packages/correct/${name}.js`],
      shared: ['packages/{package.json,correct.sim.js}', 'packages/correct/lib/*.js'],
    }),
    sampleSize: 1,
  },
};

/** Runs a copy, which stays in `.cache/renaming` so that a failure can be examined. */
function fuzzCopy(suite: Suite, name: string, words: string): Promise<Verdicts> {
  const copy = `${name}-in-${words}`;
  const folder = `.cache/renaming/${copy}`;
  copyRenamed(suite.locate(name), VOCABULARIES[words] ?? null, join(ROOT, folder));
  return fuzz(`${folder}/${suite.file}:${copy}-${name}`, suite.search);
}

describe.for(Object.entries(SUITES))('%s', ([, suite]) => {
  const pairs = [...suite.buggy, ...suite.correct].flatMap((name) =>
    Object.keys(VOCABULARIES).map((words) => `${name} in ${words}`),
  );
  const originals = new Map<string, Verdicts>();

  /** A buggy service must violate the same properties as it does in its own words. */
  async function getExpected(name: string): Promise<Verdicts> {
    if (suite.correct.includes(name)) return PASSED;
    if (!originals.has(name)) originals.set(name, await fuzzCopy(suite, name, 'original'));
    expect(originals.get(name)!.violated, 'the original').not.toEqual([]);
    return originals.get(name)!;
  }

  for (const pair of sample(pairs, suite.sampleSize))
    test(pair, async () => {
      const [name, words] = pair.split(' in ') as [string, string];
      expect(await fuzzCopy(suite, name, words)).toEqual(await getExpected(name));
    });
});
