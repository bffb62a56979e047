import { canonicalJson } from '../../history/canonical-json.ts';
import type { History } from '../../history/history.ts';
import { detectPairs, throwAmbiguousPairs, splitPairs } from './independent-keys.ts';
import { detectKeyedMaps } from './keyed-maps.ts';
import { normalizeTransactions, detectTransactionShape } from './micro-operations.ts';
import { normalizeQueueNames } from './queue-names.ts';
import { normalizeNumberTypes, lowerCaseNames } from './normalize-types.ts';

/** A history after normalization, with a record of what was inferred. */
export interface NormalizedHistory {
  /**
   * The normalized history: every transaction is named `txn`, and independent keys are separated
   * from their values.
   */
  readonly history: History;
  readonly transactions: boolean;
  /** One sentence for each inference about the structure of the values, with its evidence. */
  readonly evidence: readonly string[];
  /**
   * Assumptions about the results. The verdict depends on them, so they are reported even if the
   * user chose the model.
   */
  readonly assumptions: readonly string[];
}

type Shape = Omit<NormalizedHistory, 'assumptions'>;

/**
 * Detects transactions and `[key value]` pairs of independent objects, and normalizes the history.
 * @param independent Overrides the detection of pairs.
 * @param keepNames Prevents the renaming of operations to `enqueue` and `dequeue`.
 * @throws CheckError if pairs are ambiguous and the interpretation affects the verdict.
 */
export function readValues(
  history: History,
  independent?: boolean,
  keepNames = false,
): NormalizedHistory {
  const shape = readShape(lowerCaseNames(history), independent);
  const spelled = normalizeNumberTypes(shape.history);
  const named = keepNames ? { history: spelled.history } : normalizeQueueNames(spelled.history);
  const assumptions = [spelled.assumption, named.assumption].filter(
    (assumption) => assumption !== undefined,
  );
  return { ...shape, history: named.history, assumptions };
}

function readShape(history: History, independent: boolean | undefined): Shape {
  const shape = detectTransactionShape(history);
  if (shape !== undefined) {
    const read = normalizeTransactions(history, shape);
    const first = `the value of #0 is ${formatShort(history.operation(0).input)}`;
    const evidence = read === history ? [] : [`Interpreted as transactions, because ${first}.`];
    return { history: read, transactions: true, evidence };
  }
  const plain = { history, transactions: false, evidence: [] };
  if (history.columns.keys.length > 0 || independent === false) return plain;
  if (independent === true) return { ...plain, history: splitPairs(history) };
  const map = detectKeyedMaps(history);
  if (map !== undefined)
    return { ...plain, history: splitPairs(history), evidence: [describeMaps(history, map)] };
  const pairs = detectPairs(history);
  if (pairs.kind === 'ambiguous') throwAmbiguousPairs(history, pairs.operations);
  if (pairs.kind === 'plain') return plain;
  return {
    ...plain,
    history: splitPairs(history),
    evidence: [describePairs(history, pairs.shownBy)],
  };
}

function describePairs(history: History, index: number): string {
  const { f, input } = history.operation(index);
  return `Interpreted as independent keys, because #${index} is a ${f} of ${formatShort(input)}, whose first element is the key.`;
}

function describeMaps(history: History, index: number): string {
  const { f, input } = history.operation(index);
  return `Interpreted as independent keys, because every value contains its key: #${index} is a ${f} of ${formatShort(input)}.`;
}

const MAX_VALUE_LENGTH = 60;

function formatShort(value: unknown): string {
  const text = canonicalJson(value ?? null);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text;
}
