import { testFirstTest } from './first-test.ts';

testFirstTest({
  'vitest, JavaScript': ['run', 'reproduce', 'open', 'fix'],
  'jest, ES modules': ['run', 'reproduce', 'open', 'fix'],
  'ts-jest': ['run', 'open'],
  'jest, TypeScript by babel': ['run', 'open'],
  bun: ['run', 'reproduce', 'open', 'fix'],
});
