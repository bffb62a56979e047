import { testFirstTest } from './first-test.ts';

testFirstTest({
  'nothing yet': ['run'],
  'node --test': ['run', 'open', 'fix'],
  // These differ from the others in how the runner loads the files.
  bun: [],
  'jest as it comes': [],
  'vitest, JavaScript': [],
  'jest, ES modules': [],
  'ts-jest': [],
  'jest, TypeScript by babel': [],
});
