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
 * Every write adds a value, every read answers all of them. Whoever sees a write also sees each write that had been acknowledged
 * before that one began: the other way round the effect would be there without its cause.
 */
export const causalReverse: Workload = {
  name: 'causal-reverse',
  functions: ['write', 'read'],
  initial: INITIAL_ELEMENTS,
  complaint: (op) =>
    op.f === 'read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a read answers the list of all values'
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
        // The first write of a value has the fewest predecessors.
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
      procedure: `what ${counted(reads.length, 'read')} saw, and what had been written before`,
      findings,
      notes: [],
      undecided: reads.length === 0 ? 'nothing was read' : undefined,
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
      ? fact`${idOf(read)} shows ${text(value)}, but no operation had written that value by then.`
      : fact`${idOf(read)} shows ${text(value)}, but its write (${idOf(write)}) had failed.`,
  );
}

function reversed(read: Operation, missing: Operation, seen: Operation): Finding {
  const [early, late] = [text(missing.input), text(seen.input)];
  return finding(
    'causal reversal',
    [missing.index, seen.index, read.index].sort((a, b) => a - b),
    fact`${idOf(read)} shows ${late} but not ${early}, which had been written before ${late} was.`,
    [
      fact`${idOf(missing)} wrote ${early} and was acknowledged before ${idOf(seen)} began to write ${late}.`,
    ],
  );
}
