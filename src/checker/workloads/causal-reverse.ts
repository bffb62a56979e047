import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded, vacuous } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { identityOf } from './identity.ts';
import { INITIAL_ELEMENTS, initialElementLost, listInitialElements } from './initial-elements.ts';
import { counted, idOf, text } from './words.ts';
import { isFailed, isOk, type Finding, type Judgement, type Workload } from './workload.ts';
import { WriteIndex } from './write-index.ts';

const listOf = (op: Operation): readonly unknown[] => (op.output ?? []) as readonly unknown[];

/**
 * Jepsen's causal-reverse workload. Each write adds a value and each read returns all values. A
 * read that sees a write must also see every write that was acknowledged before that write started.
 */
export const causalReverse: Workload = {
  name: 'causal-reverse',
  functions: ['write', 'read'],
  initial: INITIAL_ELEMENTS,
  complaint: (op) =>
    op.f === 'read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a list of all values as the result of a read'
      : undefined,
  judge(operations, options): Judgement {
    const reads = operations.filter((op) => op.f === 'read' && isOk(op));
    const attempts = operations.filter(({ f }) => f === 'write');
    const writes = new WriteIndex(attempts);
    const acknowledged = attempts.filter(isOk).sort((a, b) => a.complete - b.complete);
    const initial = listInitialElements(options);
    const initialIds = new Set(initial.map(identityOf));
    const listWritten = (read: Operation): readonly unknown[] =>
      listOf(read).filter((value) => !initialIds.has(identityOf(value)));
    const findings = reads.flatMap((read): Finding[] => {
      const seen = new Set(listOf(read).map(identityOf));
      const gone = initial.filter((value) => !seen.has(identityOf(value)));
      if (gone.length > 0) return [initialElementLost(gone[0], read)];
      let latest: Operation | undefined;
      for (const value of listWritten(read)) {
        // If a value was written several times, its first write has the fewest predecessors, so it
        // is the safe choice.
        const write = writes.find(value, read);
        if (write === undefined || isFailed(write)) return [fromNowhere(read, value, write)];
        if (latest === undefined || write.invoke > latest.invoke) latest = write;
      }
      if (latest === undefined) return [];
      for (const write of acknowledged) {
        if (write.complete >= latest.invoke) break;
        if (!seen.has(identityOf(write.input))) return [reversed(read, write, latest)];
      }
      return [];
    });
    return {
      procedure: `comparing ${counted(reads.length, 'read')} with the real-time order of the writes`,
      findings,
      notes: [],
      undecided: reads.length === 0 ? 'no read succeeded' : undefined,
      untested: reads.some((read) => listWritten(read).length > 0)
        ? undefined
        : acknowledged.length > 0
          ? vacuous('nothing-to-compare', 'no read saw any write')
          : noWriteSucceeded(attempts.length),
    };
  },
};

function fromNowhere(read: Operation, value: unknown, write: Operation | undefined): Finding {
  return finding(
    write === undefined ? 'unexpected' : 'failed, yet there',
    [...(write === undefined ? [] : [write.index]), read.index].sort((a, b) => a - b),
    write === undefined
      ? fact`${idOf(read)} contains ${text(value)}, but no operation had written that value by then.`
      : fact`${idOf(read)} contains ${text(value)}, but its write (${idOf(write)}) had failed.`,
  );
}

function reversed(read: Operation, missing: Operation, seen: Operation): Finding {
  const [early, late] = [text(missing.input), text(seen.input)];
  return finding(
    'causal reversal',
    [missing.index, seen.index, read.index].sort((a, b) => a - b),
    fact`${idOf(read)} contains ${late} but not ${early}, which was written before ${late}.`,
    [
      fact`${idOf(missing)} wrote ${early} and was acknowledged before ${idOf(seen)} started to write ${late}.`,
    ],
  );
}
