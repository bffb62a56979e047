import { fact, factText, phrase, type Fact } from '../../util/index.ts';
import type { OperationProblem, ValueProblem } from './protocol.ts';

/** The problem with an operation's value, or null if the value is valid. */
export type ValueValidation = ValueProblem | null;

/** Validates an operation that takes no value. `does` completes the phrase "it ...". */
export function validateNoValue(f: string, value: unknown, does: string): ValueValidation {
  if (value === null || value === undefined) return null;
  const reason = `${f} takes no value: it ${does}`;
  return { path: [], reason, fix: 'remove `value`', ignored: true, takesNone: true };
}

/** Validates the value of a key-value operation. */
export function validateStoreValue(f: string, _key: string, value: unknown): ValueValidation {
  if (f === 'read') return validateNoValue(f, value, READ_DESCRIPTION);
  if (f === 'delete') return validateNoValue(f, value, 'removes the key');
  if (f === 'write' && value === undefined) {
    // Null must be explicit, because a reader cannot distinguish it from an unwritten key.
    const reason =
      'write needs a value: without one it writes null, which reads like an unwritten key';
    return { path: [], reason, fix: 'write value: 1', ignored: true };
  }
  if (f === 'append' && typeof value !== 'string') {
    const text = typeof value === 'number' ? String(value) : 'a';
    const problem = describeWrongValue(f, value, phrase('text'), `value: '${text}'`);
    // Appending a non-string scalar has no effect, so it is only a warning. An object is an error.
    return typeof value === 'object' && value !== null ? problem : { ...problem, ignored: true };
  }
  if (f === 'add' && !Number.isSafeInteger(value))
    return describeWrongValue(f, value, phrase('an integer'), 'value: -1');
  if (f === 'cas' && !(Array.isArray(value) && value.length >= 2))
    return describeWrongValue(f, value, phrase('[expected, new]'), 'value: [1, 2]');
  if (f === 'cas' && (value as unknown[]).length > 2)
    return {
      ...describeWrongValue(f, value, phrase('[expected, new]'), 'value: [1, 2]'),
      ignored: true,
    };
  return null;
}

export const READ_DESCRIPTION =
  'only reads; put the expected result in require: { outcomes: { id: { ok: ... } } }';

export function describeWrongValue(
  f: string,
  value: unknown,
  wants: Fact | string,
  example: string,
): ValueProblem {
  const reason =
    value === null || value === undefined
      ? fact`${f} needs a value: ${wants}`
      : fact`${f} takes ${wants}, not ${JSON.stringify(value)}`;
  return { path: [], reason: factText(reason), fix: `write ${example}`, text: reason };
}

export function describeProblem(reason: Fact, fix: Fact): OperationProblem {
  return { reason: factText(reason), fix: factText(fix), text: fact`${reason}: ${fix}` };
}
