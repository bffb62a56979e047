import { describe, test } from 'vitest';

import { selectSlice } from '../support/seeds.ts';
import { createComparison, SUITES } from './suites.ts';
import { VOCABULARIES } from './vocabularies.ts';

const SERVICES = Object.entries(SUITES).flatMap(([title, suite]) =>
  [...suite.buggy, ...suite.correct].map((name) => [title, name, suite] as const),
);

describe.for(selectSlice(SERVICES, 20))('%s: %s', ([, name, suite]) => {
  const compare = createComparison({ suite, name });

  test.for(Object.keys(VOCABULARIES))('in %s', async (words) => {
    await compare(words);
  });
});
