import { readFileSync } from 'node:fs';

import { test } from 'vitest';

import { listScenarioFiles } from '../../src/search/index.ts';
import { selectSlice } from '../support/seeds.ts';
import { expectKeptChecks, expectSoundActions, OVER_LIMIT } from './sound-actions.ts';

const FILES = selectSlice(listScenarioFiles(), 16);
const VIOLATING = FILES.filter(({ file }) =>
  /^[^#\n]*: violated\b/m.test(readFileSync(file, 'utf8')),
);

test.for(FILES.filter(({ name }) => name !== OVER_LIMIT))(
  'random actions on $name keep the past and every check, and replay from the saved file',
  expectSoundActions,
);

test.for(VIOLATING.map(({ name }) => name))(
  'an action keeps the checks, the length and the claim of %s',
  expectKeptChecks,
);
