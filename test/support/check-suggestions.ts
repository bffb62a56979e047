import { afterAll, afterEach, expect } from 'vitest';

import { checkSuggestions } from '../e2e/suggestions.ts';

async function check(): Promise<void> {
  const problems = await checkSuggestions();
  if (problems.length > 0) expect.fail(`A suggested command is invalid:\n${problems.join('\n')}`);
}

afterEach(check);
afterAll(check);
