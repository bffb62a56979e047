import { describe, test } from 'vitest';

import { selectPart } from './select-part.ts';
import { createComparison, SUITES } from './suites.ts';
import { VOCABULARIES } from './vocabularies.ts';

/** Two whole plans of `order-saga` take over seven minutes beside other tests. */
const TIMEOUT_MS = 1_800_000;

const SERVICES = Object.entries(SUITES).flatMap(([title, suite]) =>
  [...suite.buggy, ...suite.correct].map((name) => [title, name, suite] as const),
);

describe.for(selectPart(SERVICES))('%s: %s', ([, name, suite]) => {
  const compare = createComparison({ suite, name });

  test.for(Object.keys(VOCABULARIES))('in %s', { timeout: TIMEOUT_MS }, async (words) => {
    await compare(words);
  });
});
