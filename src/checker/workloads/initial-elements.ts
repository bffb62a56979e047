import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { finding } from './finding.ts';
import { idOf, text } from './words.ts';
import type { Finding, InitialState, WorkloadOptions } from './workload.ts';

/** The initial state of a collection. */
export const INITIAL_ELEMENTS: InitialState = {
  expected: 'a list of the elements, such as [1, 2]',
  accepts: Array.isArray,
};

export const listInitialElements = ({ initial }: WorkloadOptions): readonly unknown[] =>
  Array.isArray(initial) ? (initial as readonly unknown[]) : [];

export function initialElementLost(value: unknown, read: Operation): Finding {
  return finding(
    'lost',
    [read.index],
    fact`${text(value)} is in the initial state, but is missing from ${idOf(read)}.`,
  );
}
