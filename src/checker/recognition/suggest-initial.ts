import { canonicalJson, isQuery, type History, type Operation } from '../../history/index.ts';
import { isPair } from '../../util/index.ts';
import { CheckError } from '../check-error.ts';
import { readValues } from './read-values.ts';

/** A hint must cost less than the check, so it looks no further into a history than this. */
const MAX_OPERATIONS = 5_000;

/** The part of a verdict that shows which operations are wrong. */
interface Checked {
  readonly verdict: string;
  readonly core: readonly number[];
}

interface Access {
  readonly isRead: boolean;
  readonly key: unknown;
  readonly value: unknown;
}

/**
 * Returns an initial value that explains a violation, or undefined. The candidate is a value that
 * the counterexample read and no operation wrote. `checkWith` confirms it: either the history then
 * passes, or all such reads returned this value and the remaining violation has none of them. A
 * long history is not checked again: all such reads at its start must have returned the value.
 */
export function suggestInitial(
  recorded: History,
  independent: boolean | undefined,
  { core }: Checked,
  checkWith: (initial: unknown) => Checked,
): unknown {
  const { history, transactions } = readValues(recorded, independent);
  const list = (index: number): Access[] => listAccesses(history.operation(index), transactions);
  const name = ({ key, value }: Access): string => canonicalJson([key ?? null, value]);
  const findUnwritten = (operations: Iterable<number>, writers: Iterable<number>): Access[] => {
    const reads = new Map<string, Access>();
    for (const index of operations)
      for (const access of list(index)) if (access.isRead) reads.set(name(access), access);
    for (const index of writers) {
      if (reads.size === 0) break;
      for (const access of list(index)) if (!access.isRead) reads.delete(name(access));
    }
    return [...reads.values()].filter(
      ({ value }) => value !== null || history.dialect.nilRead === 'value',
    );
  };
  const current = canonicalJson(history.dialect.initial ?? null);
  const candidate = findUnwritten(core, core).find(({ value }) => canonicalJson(value) !== current);
  if (candidate === undefined) return undefined;
  const isCandidate = ({ value }: Access): boolean =>
    canonicalJson(value) === canonicalJson(candidate.value);
  const { invoke, complete } = history.columns;
  const start = [...invoke.subarray(0, MAX_OPERATIONS).keys()];
  const end = invoke[MAX_OPERATIONS] ?? Infinity;
  const ended = start.filter((index) => complete[index]! < end);
  const unwritten = findUnwritten(ended, start);
  const explainsAll = unwritten.length > 0 && unwritten.every(isCandidate);
  if (history.length > MAX_OPERATIONS) return explainsAll ? candidate.value : undefined;
  try {
    const retried = checkWith(candidate.value);
    if (retried.verdict === 'holds') return candidate.value;
    if (retried.verdict !== 'violated' || retried.core.flatMap(list).some(isCandidate))
      return undefined;
    return explainsAll ? candidate.value : undefined;
  } catch (error) {
    // The model has no initial state, or none of this shape.
    if (error instanceof CheckError) return undefined;
    throw error;
  }
}

/**
 * Whether the counterexample is one read of a key that no operation had begun to write. A recording
 * that starts while the system already has data looks like this.
 */
export function startsWithUnwrittenKey(
  recorded: History,
  independent: boolean | undefined,
  { core }: Checked,
): boolean {
  const [index] = core;
  if (index === undefined || core.length > 1 || index >= MAX_OPERATIONS) return false;
  const { history, transactions } = readValues(recorded, independent);
  const list = (at: number): Access[] => listAccesses(history.operation(at), transactions);
  const [read, ...others] = list(index);
  if (read?.isRead !== true || read.key === undefined || read.value === null || others.length > 0)
    return false;
  const { invoke, complete } = history.columns;
  const key = canonicalJson(read.key);
  return ![...invoke.subarray(0, MAX_OPERATIONS).keys()]
    .filter((at) => invoke[at]! < complete[index]!)
    .flatMap(list)
    .some((access) => !access.isRead && canonicalJson(access.key ?? null) === key);
}

function listAccesses(op: Operation, isTransaction: boolean): Access[] {
  const { f, key, input, output, status } = op;
  const micros = output ?? input;
  let accesses: Access[];
  if (isTransaction && Array.isArray(micros))
    accesses = (micros as unknown[][]).map((micro) => ({
      isRead: micro[0] === 'r',
      key: micro[1],
      value: micro[2],
    }));
  else if (f === 'cas' && isPair(input))
    accesses = output === false ? [] : input.map((value, at) => ({ isRead: at === 0, key, value }));
  else accesses = [{ isRead: isQuery(op), key, value: isQuery(op) ? output : (input ?? null) }];
  return accesses.filter(
    ({ isRead, value }) => value !== undefined && (!isRead || status === 'ok'),
  );
}
