import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded, vacuous } from '../verdict/untested.ts';
import { finding, indicesOf } from './finding.ts';
import { groupByValue, identityOf } from './identity.ts';
import { INITIAL_ELEMENTS, initialElementLost } from './initial-elements.ts';
import { counted, idOf, listed, text } from './words.ts';
import {
  isFailed,
  isOk,
  precedes,
  type Finding,
  type Judgement,
  type Workload,
} from './workload.ts';
import { WriteIndex } from './write-index.ts';

const listOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? (value as readonly unknown[]) : [];

/** A write sets all rows to one value, a read answers all rows. What a failed write had wanted to write must not be seen. */
export const dirtyReads: Workload = {
  name: 'dirty-reads',
  functions: ['write', 'read'],
  initial: { expected: 'the value of the rows before the first write', accepts: () => true },
  complaint: (op) =>
    op.f === 'read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a read returns the list of all rows'
      : undefined,
  judge(operations, { initial }): Judgement {
    const attempts = operations.filter(({ f }) => f === 'write');
    const writes = new WriteIndex(attempts);
    const initialRows = new Set((Array.isArray(initial) ? initial : [initial]).map(identityOf));
    const reads = operations.filter((op) => op.f === 'read' && isOk(op));
    const findings: Finding[] = [];
    let isWriteSeen = false;
    for (const read of reads)
      for (const value of listOf(read.output)) {
        if (initial !== undefined && initialRows.has(identityOf(value))) continue;
        const write = writes.find(value, read);
        const isExplained = write !== undefined && !isFailed(write);
        isWriteSeen ||= isExplained;
        // Unless the initial value is known, it may be any value that no write had tried yet.
        if (isExplained || (write === undefined && initial === undefined)) continue;
        findings.push(uncommitted(read, value, write));
        break;
      }
    const mixed = reads.filter((read) => new Set(listOf(read.output).map(identityOf)).size > 1);
    return {
      procedure: `${counted(reads.length, 'read')} compared with the writes that failed`,
      findings,
      notes:
        mixed.length === 0
          ? []
          : [`${listed(mixed, idOf)} saw rows of different writes: these reads were not atomic.`],
      undecided: reads.length === 0 ? 'nothing was read' : undefined,
      untested: reads.every((read) => listOf(read.output).length === 0)
        ? vacuous('reads-failed', 'no read returned a row')
        : isWriteSeen || attempts.some(isOk)
          ? undefined
          : noWriteSucceeded(attempts.length),
    };
  },
};

function uncommitted(read: Operation, value: unknown, failed: Operation | undefined): Finding {
  return finding(
    failed === undefined ? 'unexpected' : 'dirty read',
    indicesOf([failed, read]),
    failed === undefined
      ? fact`${idOf(read)} shows ${text(value)}, but no operation had written that value by then.`
      : fact`${idOf(read)} shows ${text(value)}, but its write (${idOf(failed)}) had failed.`,
  );
}

/**
 * A `read` asks for one value and succeeds if it is there; a `strong-read` returns every value. A strong read contains what was
 * written or read before it began, and the strong reads after the last write agree.
 */
export const strongReads: Workload = {
  name: 'strong-reads',
  functions: ['write', 'read', 'strong-read', 'refresh'],
  initial: INITIAL_ELEMENTS,
  complaint: (op) =>
    op.f === 'strong-read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a strong read returns the list of all values'
      : undefined,
  judge(operations, options): Judgement {
    const attempts = operations.filter(({ f }) => f === 'write');
    const writes = new WriteIndex(attempts);
    const initial = groupByValue(listOf(options.initial), (value) => value);
    const strong = operations.filter((op) => op.f === 'strong-read' && isOk(op));
    const sets = strong.map((op) => new Set(listOf(op.output).map(identityOf)));
    const sights = operations
      .filter(isOk)
      .sort((a, b) => a.complete - b.complete)
      .flatMap((op) => listConfirmed(op).map((value) => ({ op, value })));
    const findings: Finding[] = [];
    for (const [id, [value]] of initial) {
      const without = strong.find((_, at) => !sets[at]!.has(id));
      if (without !== undefined) findings.push(initialElementLost(value, without));
    }
    const quiet = attempts
      .filter((op) => !isFailed(op))
      .reduce((last, op) => Math.max(last, isOk(op) ? op.complete : op.invoke), -1);
    for (const [id, ofValue] of groupByValue(sights, ({ value }) => value)) {
      if (initial.has(id)) continue;
      const { op, value } = ofValue[0]!;
      const write = writes.find(value, op);
      const final = ofValue.find((one) => one.op.f === 'strong-read' && one.op.invoke > quiet)?.op;
      const lacking = strong.filter((_, at) => !sets[at]!.has(id));
      const later = lacking.find((read) => precedes(op, read));
      const other = lacking.find((read) => read.invoke > quiet);
      if (final !== undefined && other !== undefined) findings.push(disagree(final, other, value));
      else if (later !== undefined)
        findings.push(missing(op, later, value, write, lacking.length === strong.length));
      else if (write === undefined || isFailed(write)) findings.push(uncommitted(op, value, write));
    }
    const [first] = sights;
    return {
      procedure: `${counted(strong.length, 'strong read')} compared`,
      findings,
      notes: [],
      undecided: strong.length === 0 ? 'there was no strong read' : undefined,
      untested: sights.every(({ op, value }) => op.f !== 'write' && initial.has(identityOf(value)))
        ? noWriteSucceeded(attempts.length)
        : strong.some((read) => read === first!.op || !precedes(read, first!.op))
          ? undefined
          : vacuous('nothing-to-compare', 'every strong read ended before the first write'),
    };
  },
};

/** The values that a successful operation shows to be present. A read may also return true or false. */
function listConfirmed({ f, input, output }: Operation): readonly unknown[] {
  if (f === 'strong-read') return listOf(output);
  if (f === 'write' || output === true) return [input];
  const value = output ?? input ?? null;
  return f === 'refresh' || output === false || value === null ? [] : [value];
}

function disagree(shows: Operation, lacks: Operation, value: unknown): Finding {
  return finding(
    'disagreement',
    indicesOf([shows, lacks]),
    fact`Strong reads disagree: ${idOf(shows)} shows ${text(value)}, ${idOf(lacks)} does not.`,
  );
}

function missing(
  op: Operation,
  strong: Operation,
  value: unknown,
  write: Operation | undefined,
  isInNone: boolean,
): Finding {
  const absent = isInNone
    ? 'no strong read shows it'
    : `${idOf(strong)}, which began later, does not show it`;
  const isDirty = op.f === 'read' && isInNone && (write === undefined || !isOk(write));
  return finding(
    isDirty ? 'dirty read' : 'lost',
    indicesOf([write, op, strong]),
    op.f === 'write'
      ? fact`${text(value)} was written and acknowledged (${idOf(op)}), but ${absent}.`
      : fact`${idOf(op)} read ${text(value)}, but ${absent}${isDirty ? ': it was never committed' : ''}.`,
  );
}
