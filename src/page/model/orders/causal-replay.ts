import { isSameJson } from '../../../history/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { Replay } from './levels.ts';
import { getObserved, getWritten, isIncrement, listWriters, listWrites } from './reads-from.ts';

/** The causal past of each operation, including itself, as a bit set of indexes. */
type Pasts = Map<OperationData | undefined, bigint>;

/** If a value is written twice, each choice of its writer is a separate alternative. */
const MAX_ALTERNATIVES = 256;

const toBit = ({ index }: OperationData): bigint => 1n << BigInt(index);

/**
 * Replays under weak causal consistency: a read returns the value of an earlier write, and no
 * write in its causal past has overwritten that one.
 */
export function createCausalReplay(initial: unknown): Replay {
  const placed: OperationData[] = [];
  let alternatives: Pasts[] = [new Map<OperationData, bigint>()];
  return (operation, call) => {
    if (isIncrement(operation) || alternatives.length > MAX_ALTERNATIVES)
      return { rule: 'undecided' };
    const observed = getObserved({ ...operation, output: call.output });
    const writes = observed === undefined ? [] : listWrites(operation.key, placed);
    const needsWriter = observed !== undefined && !isSameJson(observed, initial);
    const writers = [...listWriters(operation, writes), ...(needsWriter ? [] : [undefined])];
    if (writers.length === 0) return { rule: 'unwritten' };
    const previous = placed.filter(
      ({ process, complete }) =>
        process === operation.process && complete !== null && complete < operation.invoke,
    );
    const choices = alternatives.flatMap((pasts) =>
      writers.map((writer) => {
        const past = [...previous, writer].reduce(
          (bits, other) => bits | (pasts.get(other) ?? 0n),
          toBit(operation),
        );
        const known = writes.filter((write) => write !== writer && (past & toBit(write)) !== 0n);
        const newer = known.find(
          (write) => writer === undefined || (pasts.get(write)! & toBit(writer)) !== 0n,
        );
        return { pasts, past, newer };
      }),
    );
    const valid = choices.filter(({ newer }) => newer === undefined);
    if (valid.length === 0) return { rule: 'overwritten', other: choices[0]!.newer! };
    alternatives = valid.map(({ pasts, past }) =>
      (writers.length > 1 ? new Map(pasts) : pasts).set(operation, past),
    );
    placed.push(operation);
    const written = getWritten(operation);
    return { state: written === undefined ? observed : written };
  };
}
