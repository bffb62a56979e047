// Overview: A corpus is a set of failing runs saved as regression tests. Each entry is a scenario
// file and an expectation file that records the failure's signature and the faults that took
// effect. Verifying an entry reruns it and distinguishes a fixed bug from a run that no longer
// reaches the bug.

import { z } from 'zod';

import { savedViolation } from '../campaign/identity.ts';
import {
  runSourceSchema,
  storedDocumentSchema,
  runScenario,
  type RunResult,
} from '../../scenario/index.ts';
import { compileDocument, type Subject } from '../documents/document.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { listFailures, listViolations, withoutLine } from '../campaign/signature.ts';
import { displayName } from '../../util/index.ts';

export const CORPUS_FORMAT = 'splitbrain-corpus/1';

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
  /**
   * The faults that started in the recorded run, their targets, and whether each had an effect
   * (`bit`).
   */
  faults: z.array(
    z.strictObject({ id: z.string(), targets: z.array(z.string()), bit: z.boolean() }),
  ),
  /** The number of client operations in the recorded run. */
  operations: z.int(),
  /** What the saved and the original run showed. Older entries lack this and the keys below. */
  violations: z.array(savedViolation).min(1).optional(),
  /** What the saved run also shows if it runs to its end. `--known` does not accept these. */
  otherViolations: z.array(savedViolation).optional(),
  /** Set if the scenario declared the violations. */
  isDeclared: z.boolean().optional(),
  /** The number of the protocol's assumptions that the saved run broke. */
  brokenAssumptions: z.int().optional(),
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

type CorpusStatus =
  'still failing' | 'fixed' | 'stale' | 'changed' | 'not simulated' | 'not checked';

export interface CorpusVerdict {
  readonly status: CorpusStatus;
  /**
   * True if the entry still fails and `violated` is expected, or it is fixed and `holds` is
   * expected.
   */
  readonly asExpected: boolean;
  readonly sentence: string;
  readonly result: RunResult;
}

/** @throws CampaignError if the file is invalid or has another format version. */
export function parseExpectation(text: string, file: string): Expectation {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new CampaignError(
      `${file}: ${(error as Error).message}; expected a file written by \`splitbrain corpus add\``,
    );
  }
  const { format } = data as { format?: unknown };
  if (format !== CORPUS_FORMAT)
    throw new CampaignError(
      `${file}: the format is ${JSON.stringify(format ?? null)}, but this version reads ${CORPUS_FORMAT}: add the scenario again with \`splitbrain corpus add\``,
    );
  const parsed = expectation.safeParse(data);
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0]!;
  throw new CampaignError(`${file}: ${issue.path.join('.')}: ${issue.message}`);
}

/**
 * Reruns an entry. It counts as `fixed` only if the same faults still hit the same nodes and
 * nothing is violated. If the changed code takes another path, the entry is `stale` and proves
 * nothing.
 */
export function verifyEntry(subject: Subject, recorded: Expectation): CorpusVerdict {
  const result = runScenario(compileDocument(subject), { seed: recorded.seed });
  const violations = listViolations(result);
  const verdict = (status: CorpusStatus, asExpected: boolean, sentence: string): CorpusVerdict => ({
    status,
    asExpected,
    sentence,
    result,
  });
  const same = violations.find(
    ({ signature }) => withoutLine(signature) === withoutLine(recorded.signature),
  );
  if (same !== undefined)
    return verdict('still failing', recorded.expected === 'violated', same.sentence);
  // Violations that the scenario expects were already in the recorded run, so they do not count as
  // a change.
  const other = listFailures(result).find(({ violated }) => violated);
  if (other !== undefined)
    return verdict(
      'changed',
      false,
      `It now fails differently: ${displayName(other.signature)}: ${other.sentence}`,
    );
  if (result.unsupported.length > 0)
    return verdict(
      'not simulated',
      false,
      result.unsupported.map(({ message }) => message).join(' '),
    );
  const unchecked = findUncheckedReason(recorded, result);
  if (unchecked !== null) return verdict('not checked', false, unchecked);
  const noViolation =
    violations.length === 0 ? 'nothing is violated' : 'only expected violations occur';
  const staleReason = findStaleReason(recorded, result);
  if (staleReason !== null)
    return verdict(
      'stale',
      false,
      `${staleReason}, so it proves nothing that ${noViolation}. Find the bug again with fuzz, or remove the entry`,
    );
  const evidence =
    result.experiment === undefined
      ? 'The same faults hit the same nodes'
      : 'The experiment was carried out';
  return verdict(
    'fixed',
    recorded.expected === 'holds',
    recorded.expected === 'holds'
      ? `${evidence}, and ${noViolation}`
      : `${evidence}, and ${noViolation}. If you fixed the bug, set "expected": "holds" in the entry's .expect.json. If it is a planted bug, find out why it was missed`,
  );
}

/** Returns why the run cannot show that the recorded violation is gone, or null. */
function findUncheckedReason(
  { property }: Expectation,
  { properties, experiment }: RunResult,
): string | null {
  // An experiment that could not be carried out is stale.
  if (experiment !== undefined) return null;
  const undecided = properties.find(({ verdict }) => verdict === 'inconclusive');
  if (undecided !== undefined)
    return `${displayName(undecided.name)} is inconclusive: ${undecided.sentence}`;
  if (properties.some(({ name }) => name === property)) return null;
  return `The run no longer checks ${displayName(property)}. Restore the check, or remove the entry`;
}

function summarizeFaults(result: RunResult): Expectation['faults'] {
  return result.faults
    .filter(({ state }) => state !== 'waiting')
    .map(({ id, targets, effect }) => ({ id, targets: [...targets], bit: effect > 0 }));
}

function findStaleReason(recorded: Expectation, result: RunResult): string | null {
  // The experiment names its requests and calls, so it does not matter which replica it hits.
  if (result.experiment !== undefined)
    return result.experiment.isCovered ? null : 'The experiment can no longer be carried out';
  const now = new Map(summarizeFaults(result).map((fault) => [fault.id, fault]));
  for (const { id, targets, bit } of recorded.faults) {
    const fault = now.get(id);
    if (fault === undefined) return `${id} no longer starts`;
    if (fault.targets.join() !== targets.join())
      return `${id} now hits ${fault.targets.join(', ') || 'no node'} instead of ${targets.join(', ')}`;
    if (bit && !fault.bit) return `${id} no longer has an effect`;
  }
  return recorded.operations > 0 && result.history.length === 0
    ? 'clients no longer send any request'
    : null;
}
