import { canonicalJson } from '../../history/canonical-json.ts';
import type { History } from '../../history/history.ts';
import { readPairs, refuseAmbiguousPairs, splitPairs } from './independent-keys.ts';
import { readKeyedMaps } from './keyed-maps.ts';
import { namedTransactions, transactionShape } from './micro-operations.ts';
import { withQueueNames } from './queue-names.ts';
import { withOneSpelling, withPlainNames } from './spelling.ts';

/** A history after normalization, with a record of what was inferred. */
export interface Reading {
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

type Shape = Omit<Reading, 'assumptions'>;

/**
 * Detects transactions and `[key value]` pairs of independent objects, and normalizes the history.
 * @param independent Overrides the detection of pairs.
 * @param keepNames Prevents the renaming of operations to `enqueue` and `dequeue`.
 * @throws CheckError if pairs are ambiguous and the interpretation affects the verdict.
 */
export function readValues(history: History, independent?: boolean, ownNames = false): Reading {
  const shape = readShape(withPlainNames(history), independent);
  const spelled = withOneSpelling(shape.history);
  const named = ownNames ? { history: spelled.history } : withQueueNames(spelled.history);
  const assumptions = [spelled.assumption, named.assumption].filter(
    (sentence) => sentence !== undefined,
  );
  return { ...shape, history: named.history, assumptions };
}

function readShape(history: History, independent: boolean | undefined): Shape {
  const shape = transactionShape(history);
  if (shape !== undefined) {
    const read = namedTransactions(history, shape);
    const first = `the value of #0 is ${short(history.operation(0).input)}`;
    const evidence = read === history ? [] : [`Interpreted as transactions, because ${first}.`];
    return { history: read, transactions: true, evidence };
  }
  const plain = { history, transactions: false, evidence: [] };
  if (history.columns.keys.length > 0 || independent === false) return plain;
  if (independent === true) return { ...plain, history: splitPairs(history) };
  const map = readKeyedMaps(history);
  if (map !== undefined)
    return { ...plain, history: splitPairs(history), evidence: [mapsText(history, map)] };
  const pairs = readPairs(history);
  if (pairs.kind === 'ambiguous') refuseAmbiguousPairs(history, pairs.operations);
  if (pairs.kind === 'plain') return plain;
  return {
    ...plain,
    history: splitPairs(history),
    evidence: [pairsText(history, pairs.shownBy)],
  };
}

function pairsText(history: History, index: number): string {
  const { f, input } = history.operation(index);
  return `Interpreted as independent keys, because #${index} is a ${f} of ${short(input)}, whose first element is the key.`;
}

function mapsText(history: History, index: number): string {
  const { f, input } = history.operation(index);
  return `Interpreted as independent keys, because every value contains its key: #${index} is a ${f} of ${short(input)}.`;
}

const MOST_SHOWN = 60;

function short(value: unknown): string {
  const text = canonicalJson(value ?? null);
  return text.length > MOST_SHOWN ? `${text.slice(0, MOST_SHOWN)}...` : text;
}
