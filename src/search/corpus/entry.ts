// Overview: A corpus is a set of bugs saved as regression tests. Each entry is a scenario file and
// an expectation file, whose format this file defines. `record.ts` creates an entry. `verify.ts`
// looks for its bug (`saved-bug.ts`) in the saved, the original and nearby runs (`entry-runs.ts`),
// and tells a fix from runs that no longer test anything (`exercised.ts`).

import { z } from 'zod';

import { runSourceSchema, storedDocumentSchema } from '../../scenario/index.ts';
import { CORPUS_FORMAT, FormatError, upgradeCorpusEntry } from '../../upgrade/index.ts';
import { savedViolation } from '../campaign/identity.ts';
import { CampaignError } from '../campaign/seeds.ts';

/**
 * `violated` means that the run should still fail, as for a planted or open bug. `holds` means that
 * it should pass.
 */
export type Expected = 'violated' | 'holds';

const expectation = z.strictObject({
  format: z.literal(CORPUS_FORMAT),
  splitbrain: z.string(),
  seed: z.string(),
  expected: z.enum(['violated', 'holds']),
  property: z.string(),
  signature: z.string(),
  hash: z.string(),
  /** The host details that `hash` depends on, if the run has user code. */
  environment: z.record(z.string(), z.string()).optional(),
  /**
   * The faults that started in the recorded run, their targets, and whether each had an effect
   * (`bit`).
   */
  faults: z.array(
    z.strictObject({ id: z.string(), targets: z.array(z.string()), bit: z.boolean() }),
  ),
  /** The number of client operations in the recorded run. */
  operations: z.int(),
  /** The violations of the saved and the original run. Null if only `signature` is known. */
  violations: z.array(savedViolation).min(1).nullable(),
  /** Further violations of the saved run, up to its end. `--known` does not accept these. */
  otherViolations: z.array(savedViolation).optional(),
  /** Set if the scenario declared the violations. */
  isDeclared: z.boolean().optional(),
  /** The number of the protocol's assumptions that the saved run broke. */
  brokenAssumptions: z.int().optional(),
  /** The routes of services that the clients called. */
  routes: z.array(z.string()).optional(),
  /** The system that the entry's scenario defined, which shows later edits of that file. */
  settings: storedDocumentSchema.optional(),
  /** Its `file` is relative to the entry. */
  source: runSourceSchema.optional(),
  /** The scenario of the run as it was found. */
  original: storedDocumentSchema.optional(),
});

/**
 * The contents of `<name>.expect.json`. The entry's other file is an ordinary scenario,
 * `<name>.yaml`.
 */
export type Expectation = z.infer<typeof expectation>;

/** @throws CampaignError if the file is invalid or has a newer format. */
export function parseExpectation(text: string, file: string): Expectation {
  let data: unknown;
  try {
    data = upgradeCorpusEntry(JSON.parse(text));
  } catch (error) {
    if (error instanceof FormatError && error.isNewer)
      throw new CampaignError(`${file}: ${error.message}`);
    throw new CampaignError(
      `${file}: ${(error as Error).message}; expected a file written by \`splitbrain corpus add\``,
    );
  }
  const parsed = expectation.safeParse(data);
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0]!;
  throw new CampaignError(`${file}: ${issue.path.join('.')}: ${issue.message}`);
}
