import { test } from 'vitest';

import { createComparison, SUITES } from './suites.ts';
import { selectExperiment } from './verdicts.ts';

// Each vocabulary and each suite occurs at least once. The soak has the other combinations.
test.for<[name: string, words: string, suite: string, search?: string[]]>([
  // Its responses are also wrapped in an envelope.
  ['late-key-race', 'failures', 'small experiments'],
  // A correct service, whose statuses sound as if the order had been cancelled.
  ['marked-order', 'failures', 'small experiments'],
  // A header that sounds like an idempotency key.
  ['blind-retry', 'questions', 'small campaigns'],
  // Error messages in other languages.
  ['stuck-write', 'foreign', 'resilience'],
  // Tables that sound like those of a migration tool.
  ['transfer', 'infrastructure', 'experiments', selectExperiment(1)],
  // A column named `error_code` once removed the route from the plan, which hid the race.
  ['local-mutex', 'failures', 'experiments', selectExperiment(1)],
  // A correct service, whose routes sound like health checks and logins.
  ['idempotent-retry', 'infrastructure', 'packages'],
])('%s keeps its verdicts in %s', async ([name, words, suite, search]) => {
  await createComparison({ suite: SUITES[suite]!, name, search })(words);
});
