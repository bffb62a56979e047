// If every reading is violated, a wrong one still blames the wrong operations. This file chooses
// the counterexample to show.

import type { History } from '../../history/index.ts';
import type { Verdict } from '../verdict/verdict.ts';
import type { InferredStart, Reading } from './reading.ts';

type Violation = Pick<Verdict, 'core' | 'explanation'>;

export interface Counterexample<V extends Violation> {
  readonly verdict: V;
  readonly readings: readonly Reading[];
  readonly start: InferredStart | undefined;
}

/** A wrong reading fails early, so the one that fails last explains the most. */
export function explainsMore<V extends Violation>(
  { verdict, readings, start }: Counterexample<V>,
  shown: Counterexample<V>,
): boolean {
  // Another order renumbers the operations. A key of counters has no support from traced values.
  const isCredible = ({ subject, support }: Reading): boolean =>
    subject !== 'order' &&
    (support !== 'possible' || subject === 'initial' || start?.isCounter === true);
  const findEnd = ({ core }: V): number => core.reduce((a, b) => Math.max(a, b), -1);
  return readings.every(isCredible) && findEnd(verdict) > findEnd(shown.verdict);
}

/** Finds the counterexample again with the recorded values, if an inferred start has replaced them. */
export function restoreValues<V extends Violation>(
  found: Counterexample<V>,
  recheck: (history: History) => V,
): Counterexample<V> {
  const { history, restore } = found.start ?? {};
  if (history === undefined || restore === undefined) return found;
  const listKeys = ({ core }: V): number[] => core.map((index) => history.columns.key[index]!);
  const keys = listKeys(found.verdict);
  const restored = restore(keys);
  if (restored === undefined) return found;
  const verdict = recheck(restored);
  const isSame = verdict.core.length > 0 && listKeys(verdict).every((key) => keys.includes(key));
  return isSame ? { ...found, verdict, start: undefined } : found;
}

/** Adds the options that reproduce the counterexample to its explanation. */
export function nameReading<V extends Violation>({
  verdict,
  readings,
  start,
}: Counterexample<V>): V {
  const options = readings.flatMap((reading) => reading.options).join(' ');
  const notes = [
    ...(options === ''
      ? []
      : [`Every reading of the history is violated. This is the counterexample with ${options}`]),
    start?.explain?.(verdict),
  ].filter((note) => note !== undefined);
  if (notes.length === 0) return verdict;
  const lines = notes.map((note) => `  ${note}`);
  return { ...verdict, explanation: [verdict.explanation.trimEnd(), '', ...lines].join('\n') };
}
