// Overview: Decides sequential consistency if values repeat, by a case analysis over the writers of
// the ambiguous reads. Saturation orders the steps under the choices so far, and that order rules
// out writers of the other reads. A search over interleavings cannot skip the irrelevant ones.

import type { HappensBefore } from '../causal/happens-before.ts';
import { KeyWriters } from '../causal/key-writers.ts';
import { NO_VALUE, type Memory } from '../causal/memory.ts';
import {
  INITIAL,
  listCandidates,
  READS_NOTHING,
  sortByLikelihood,
  toExecution,
} from '../causal/reads-from.ts';
import { listSteps } from '../causal/violation.ts';
import { saturate } from './saturation.ts';
import { checkSequentialExecution, type SequentialBudget } from './sequential-consistency.ts';
import type { SequentialOutcome } from './sequential-outcome.ts';

/** A search that rarely backtracks needs one saturation for each choice, and one for what it forces. */
const SATURATIONS_PER_READ = 3;
/** The lists of candidates grow with the square of the history. */
const MAX_STEPS = 5_000;

/** The writers that each undecided read may still have. */
type Candidates = ReadonlyMap<number, readonly number[]>;

const PROCEDURE = 'saturation, for each choice of writers (a value was written twice)';
const REFUTED: SequentialOutcome = { verdict: 'violated', procedure: PROCEDURE, proof: undefined };

/** Returns undefined if the budget runs out, or the history does not suit this method. */
export function searchWriters(
  memory: Memory,
  budget: SequentialBudget,
): SequentialOutcome | undefined {
  // A compare-and-set with an unknown outcome may never have read.
  const hasOptionalRead = memory.read.some(
    (value, step) => value !== NO_VALUE && memory.optional[step] === 1,
  );
  if (memory.steps > MAX_STEPS || hasOptionalRead) return undefined;
  const writers = new KeyWriters(memory);
  /** The number of dead ends in which each read took part. */
  const conflicts = new Int32Array(memory.steps);
  const ambiguous = listCandidates(memory);
  const certain = new Int32Array(memory.steps).fill(READS_NOTHING);
  assignForced(certain, ambiguous);
  let saturations = SATURATIONS_PER_READ * ambiguous.size + 1;
  let workLeft = budget.saturationWork;

  const search = (from: Int32Array, open: Candidates): SequentialOutcome | undefined => {
    if (saturations-- <= 0 || workLeft <= 0) return undefined;
    if (open.size === 0) {
      const outcome = checkSequentialExecution(toExecution(memory, from), budget);
      if (outcome.verdict === 'inconclusive') return undefined;
      return outcome.verdict === 'holds' ? { ...outcome, procedure: PROCEDURE } : REFUTED;
    }
    const read = memory.read.map((value, step) => (open.has(step) ? NO_VALUE : value));
    const { relation, violation, work } = saturate({ memory: { ...memory, read }, from }, workLeft);
    workLeft -= work;
    const refute = (steps: readonly number[]): SequentialOutcome => {
      for (const step of steps) conflicts[step]! += 1;
      return REFUTED;
    };
    if (violation !== undefined) return refute(listSteps(violation));
    const left = new Map(
      [...open].map(([step, all]) => [step, keepPossible(relation, writers, step, all)]),
    );
    for (const [step, possible] of left) if (possible.length === 0) return refute([step]);
    const forced = from.slice();
    if (assignForced(forced, left)) return search(forced, left);
    const getUrgency = (step: number): number => (1 + conflicts[step]!) / left.get(step)!.length;
    const step = [...left.keys()].reduce((a, b) => (getUrgency(b) > getUrgency(a) ? b : a));
    const options = sortByLikelihood(memory, step, [...left.get(step)!]);
    left.delete(step);
    for (const writer of options) {
      const outcome = search(from.with(step, writer), left);
      if (outcome !== REFUTED) return outcome;
    }
    return REFUTED;
  };

  return search(certain, ambiguous);
}

/** Moves the reads with one possible writer from `open` to `from`. Returns false if there are none. */
function assignForced(from: Int32Array, open: Map<number, readonly number[]>): boolean {
  const { size } = open;
  for (const [step, possible] of open) {
    if (possible.length > 1) continue;
    from[step] = possible[0]!;
    open.delete(step);
  }
  return open.size < size;
}

/** Drops the writers that follow the read, or that a write before the read has overwritten. */
function keepPossible(
  relation: HappensBefore,
  writers: KeyWriters,
  read: number,
  candidates: readonly number[],
): readonly number[] {
  const earlier = relation.listCompetingWrites(read, writers, INITIAL);
  return candidates.filter((writer) =>
    writer === INITIAL
      ? earlier.length === 0
      : !relation.reaches(read, writer) &&
        !earlier.some((write) => write !== writer && relation.reaches(writer, write)),
  );
}
