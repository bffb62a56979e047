import { testFirstTest } from './first-test.ts';

testFirstTest({
  'nothing yet': ['run', 'open'],
  'jest as it comes': ['run', 'open'],
  'node --test': ['run', 'fix'],
  bun: ['run'],
  // These differ from the others in how the runner loads the files.
  'vitest, JavaScript': [],
  'jest, ES modules': [],
  'ts-jest': [],
  'jest, TypeScript by babel': [],
});
