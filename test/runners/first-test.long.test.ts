import { testFirstTest } from './first-test.ts';

testFirstTest({
  'nothing yet': ['run'],
  'node --test': ['run', 'open', 'fix'],
  // The CLI can only open this file with a stub for its runner.
  bun: ['run', 'open'],
  // These differ from the others in how the runner loads the files.
  'jest as it comes': [],
  'vitest, JavaScript': [],
  'jest, ES modules': [],
  'ts-jest': [],
  'jest, TypeScript by babel': [],
});
