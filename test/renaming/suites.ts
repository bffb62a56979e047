// A verdict follows from what a service does, so other words for the same behavior do not change it.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';

import { copyRenamed, type Sources, type SuccessRule } from './rename.ts';
import { EXPERIMENTS, fuzz, ROOT, THREE_SEEDS, type Verdicts } from './verdicts.ts';
import { VOCABULARIES } from './vocabularies.ts';

interface Suite {
  /** The simulation file, relative to `test`. */
  readonly file: string;
  readonly search: readonly string[];
  readonly buggy: readonly string[];
  readonly correct: readonly string[];
  readonly locate: (name: string) => Sources;
  /** Whether the clients ignore the responses, so that an envelope does not change what they do. */
  readonly isWrappable?: true;
}

interface Service {
  readonly suite: Suite;
  readonly name: string;
  /** Replaces the search of the suite. */
  readonly search?: readonly string[] | undefined;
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

export const SUITES: Readonly<Record<string, Suite>> = {
  'small experiments': {
    isWrappable: true,
    file: 'renaming/words.sim.js',
    search: EXPERIMENTS,
    buggy: ['forgotten-key', 'unpaid-check', 'late-key-retry', 'late-key-race'],
    correct: ['marked-order'],
    locate: locateWords,
  },
  'small campaigns': {
    isWrappable: true,
    file: 'renaming/words.sim.js',
    search: THREE_SEEDS,
    buggy: ['blind-retry', 'lasting-outage', 'lasting-graphql-error', 'missing-response'],
    correct: ['fail-fast'],
    locate: locateWords,
  },
  resilience: {
    isWrappable: true,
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
  },
  experiments: {
    file: 'experiments/catalogue.sim.js',
    // These find every bug of the catalogue. Some whole plans take minutes.
    search: [...EXPERIMENTS, '--seeds', '16'],
    buggy: RACES,
    correct: [...RACES.map((name) => `${name}-fixed`), ...listServices('experiments/correct')],
    locate: (name) => ({
      own: [`experiments/*/${name.replace(/-fixed$/, '')}{,-worker}.js`],
      shared: ['experiments/**/catalogue*.js', 'experiments/services/lib/*.js'],
    }),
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
  },
};

/** Runs a copy, which stays in `.cache/renaming` so that a failure can be examined. */
function fuzzCopy(
  { suite, name, search = suite.search }: Service,
  words: string,
  rule?: SuccessRule,
): Promise<Verdicts> {
  const copy = `${name}-in-${words}${rule ? `-by-${rule}` : ''}`;
  const folder = `.cache/renaming/${copy}`;
  // One vocabulary also has the envelope, which therefore needs no runs of its own.
  const isWrapped = suite.isWrappable && words === Object.keys(VOCABULARIES)[0];
  copyRenamed(
    suite.locate(name),
    VOCABULARIES[words] ?? null,
    join(ROOT, folder),
    isWrapped ? 'envelope' : rule,
  );
  return fuzz(`${folder}/${suite.file}:${copy}-${name}`, search);
}

/**
 * A success of these copies looks like a refusal, as in `201 {"error_code":485}`, and the verdict
 * depends on it. They are inconclusive until the simulation defines `succeeded`.
 */
const AMBIGUOUS = ['local-mutex in failures'];

/** Returns a function that requires the original's verdicts of a copy in some vocabulary. */
export function createComparison(service: Service): (words: string) => Promise<void> {
  const { suite, name } = service;
  let original: Verdicts | undefined;
  return async (words) => {
    original ??= await fuzzCopy(service, 'original');
    expect(original.violated.length > 0, 'the original fails').toBe(suite.buggy.includes(name));
    const isAmbiguous = AMBIGUOUS.includes(`${name} in ${words}`);
    const expected = isAmbiguous ? { exitCode: 2, violated: [] } : original;
    expect(await fuzzCopy(service, words)).toEqual(expected);
    if (isAmbiguous) expect(await fuzzCopy(service, words, 'status')).toEqual(original);
  };
}
