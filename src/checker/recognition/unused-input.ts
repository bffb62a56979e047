import {
  ABSENT,
  canonicalJson,
  findDefaultRole,
  findWordOutcome,
  formatWord,
  isError,
  parseOutcome,
  parseSuccess,
  History,
  NULL_VALUE,
  OK,
} from '../../history/index.ts';
import { isRecord } from '../../util/index.ts';
import { CheckError } from '../check-error.ts';
import { READS } from './independent-keys.ts';

const LOCKS: readonly string[] = ['lock', 'mutex'];
export const ACQUIRES: readonly string[] = ['acquire', 'lock'];
export const RELEASES: readonly string[] = ['release', 'unlock'];
const STORES: readonly string[] = ['write', 'put', 'w', 'set', 'cas', 'enqueue', 'push'];
const REGISTERS: readonly string[] = ['register', 'cas-register', 'kv', 'counter'];

interface Described {
  readonly model: string;
  readonly evidence?: readonly string[];
}

/**
 * Puts the warnings about unused input first in a verdict's evidence: the fields that the reader did
 * not use, and the arguments that the model does not.
 * @throws CheckError if a result that the model does not read may be a refusal.
 */
export function warnOfUnusedInput<T extends Described>(
  verdict: T,
  history: History,
  isOwn: boolean,
): T {
  const { fields } = history.columns;
  if (fields === undefined) return verdict;
  if (!isOwn) rejectUnreadRefusals(history);
  const warnings = [
    ...fields.warnings,
    ...(isOwn ? [] : describeUnusedArguments(history, verdict.model)),
  ];
  if (warnings.length === 0) return verdict;
  return { ...verdict, evidence: [...warnings, ...(verdict.evidence ?? [])] };
}

/** Whether the result of an update says, in the terms of the formats, that it did not succeed. */
function contradictsSuccess(f: string, result: unknown): boolean {
  const isLock = [...ACQUIRES, ...RELEASES].includes(f);
  if (result === false) return isLock;
  if (!isRecord(result) || !(isLock || STORES.includes(f))) return false;
  return Object.entries(result).some(([name, cell]) => {
    const role = findDefaultRole(name);
    return role === 'status'
      ? (parseOutcome(cell, f) ?? parseSuccess(cell)) !== 'ok'
      : role === 'error' && isError(cell);
  });
}

function rejectUnreadRefusals(history: History): void {
  const { columns, values } = history;
  const { input, output, status, f, completeLine } = columns;
  const names = columns.functions.map((name) => name.toLowerCase());
  const isRead = names.map((name) => READS.includes(name) || name === 'txn');
  for (let index = 0; index < output.length; index++) {
    const code = output[index]!;
    if (status[index] !== OK || code === ABSENT || code === input[index] || isRead[f[index]!]!)
      continue;
    const [name, result] = [names[f[index]!]!, values.decode(code)];
    if (contradictsSuccess(name, result) && findWordOutcome(history, formatWord(result)) !== 'ok')
      throw new CheckError(
        { file: columns.file, line: completeLine[index]! },
        `this ${name} counts as a success, but its result is ${canonicalJson(result)}`,
        'the outcome in a field of its own, such as "status": "fail"',
        'If the result is the outcome, pass --field NAME=status. If it is irrelevant, pass --field NAME=ignore.',
      );
  }
}

function describeUnusedArguments({ columns, values }: History, model: string): string[] {
  const isLock = LOCKS.includes(model);
  if (!isLock && !REGISTERS.includes(model)) return [];
  const takesNone = columns.functions.map((f) => isLock || READS.includes(f.toLowerCase()));
  const index = columns.input.findIndex((code, at) => {
    if (code === ABSENT || code === NULL_VALUE || !takesNone[columns.f[at]!]!) return false;
    const value = values.decode(code);
    // A number may be an echo of the result, and a pair or a map holds the key.
    if (code === columns.output[at] && !(isLock && typeof value === 'string')) return false;
    return isLock || (typeof value !== 'object' && value !== '' && columns.status[at] === OK);
  });
  if (index < 0) return [];
  const example = `such as ${canonicalJson(values.decode(columns.input[index]!))} in #${index}`;
  return [
    isLock
      ? `Warning: the values of acquire and release were not used, ${example}. If they name the holder, pass --field value=client. If they name the lock, pass --field value=key. Otherwise pass --field value=ignore.`
      : `Warning: the arguments of reads were not used, ${example}. If they name the key, record it in a field "key".`,
  ];
}

/** Adds a gap if a client releases a lock under another name than it acquired it. */
export function markUncheckedHolder(history: History): History {
  const { columns, values, dialect } = history;
  const isAcquire = columns.functions.map((f) => ACQUIRES.includes(f.toLowerCase()));
  if (columns.fields === undefined || !isAcquire.includes(true)) return history;
  const holders = new Map<string, string>();
  for (let index = 0; index < history.length; index++) {
    const name = values.decode(columns.input[index]!);
    if (typeof name !== 'string' || columns.status[index] !== OK) continue;
    const place = `${columns.process[index]!} ${columns.key[index]!}`;
    if (isAcquire[columns.f[index]!]!) holders.set(place, name);
    else if ((holders.get(place) ?? name) !== name) {
      const cause = `#${index} releases a lock as ${canonicalJson(name)} that was acquired as ${canonicalJson(holders.get(place))} (pass --field value=client if these are holders, or --field value=ignore)`;
      const gaps = [...(columns.gaps ?? []), { missing: 'operations', cause } as const];
      return new History({ ...columns, gaps }, dialect);
    }
  }
  return history;
}
