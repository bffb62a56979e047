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

/**
 * Jepsen's dirty-reads workload. A write sets all rows to one value, and a read returns all rows.
 * No read may return the value of a failed write.
 */
export const dirtyReads: Workload = {
  name: 'dirty-reads',
  functions: ['write', 'read'],
  initial: { expected: 'the value of the rows before the first write', accepts: () => true },
  complaint: (op) =>
    op.f === 'read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a list of all rows as the result of a read'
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
      procedure: `comparing ${counted(reads.length, 'read')} with the failed writes`,
      findings,
      notes:
        mixed.length === 0
          ? []
          : [
              `${listed(mixed, idOf)} returned rows from different writes, so these reads were not atomic.`,
            ],
      undecided: reads.length === 0 ? 'no read succeeded' : undefined,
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
      ? fact`${idOf(read)} returned ${text(value)}, but no operation had written that value by then.`
      : fact`${idOf(read)} returned ${text(value)}, but its write (${idOf(failed)}) had failed.`,
  );
}

/**
 * A `read` looks up one value and succeeds if it exists. A `strong-read` returns all values. A
 * strong read must contain every value written or read before it started, and the strong reads
 * after the last write must agree.
 */
export const strongReads: Workload = {
  name: 'strong-reads',
  functions: ['write', 'read', 'strong-read', 'refresh'],
  initial: INITIAL_ELEMENTS,
  complaint: (op) =>
    op.f === 'strong-read' && isOk(op) && op.output !== null && !Array.isArray(op.output)
      ? 'a list of all values as the result of a strong read'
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
      procedure: `comparing ${counted(strong.length, 'strong read')}`,
      findings,
      notes: [],
      undecided: strong.length === 0 ? 'no strong read succeeded' : undefined,
      untested: sights.every(({ op, value }) => op.f !== 'write' && initial.has(identityOf(value)))
        ? noWriteSucceeded(attempts.length)
        : strong.some((read) => read === first!.op || !precedes(read, first!.op))
          ? undefined
          : vacuous('nothing-to-compare', 'every strong read completed before the first write'),
    };
  },
};

/**
 * The values that a successful operation shows to be present. A read may also return true or false.
 */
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
    fact`Strong reads disagree: ${idOf(shows)} contains ${text(value)}, but ${idOf(lacks)} does not.`,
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
    ? 'no strong read contains it'
    : `${idOf(strong)}, which started later, does not contain it`;
  const isDirty = op.f === 'read' && isInNone && (write === undefined || !isOk(write));
  return finding(
    isDirty ? 'dirty read' : 'lost',
    indicesOf([write, op, strong]),
    op.f === 'write'
      ? fact`${text(value)} was written and acknowledged (${idOf(op)}), but ${absent}.`
      : fact`${idOf(op)} read ${text(value)}, but ${absent}${isDirty ? ', so it was never committed' : ''}.`,
  );
}
