import type { ValueMisfit } from './protocol.ts';

/** Null: the value is one that the operation takes. */
export type Fit = ValueMisfit | null;

/** For operations that are told nothing. `does`: what they do without it. */
export function noValue(f: string, value: unknown, does: string): Fit {
  if (value === null || value === undefined) return null;
  const reason = `${f} takes no value: it ${does}`;
  return { path: [], reason, fix: 'remove `value`', ignored: true, takesNone: true };
}

/** The operations of a store of keys and values. */
export function storeMisfit(f: string, _key: string, value: unknown): Fit {
  if (f === 'read') return noValue(f, value, READS);
  if (f === 'delete') return noValue(f, value, 'removes the key');
  if (f === 'write' && value === undefined) {
    // Whoever wants null writes it down: a reader takes it for a key that nobody wrote.
    const reason = 'write needs a value: without one it writes null, as if nobody had written';
    return { path: [], reason, fix: 'write value: 1', ignored: true };
  }
  if (f === 'append' && typeof value !== 'string') {
    const text = typeof value === 'number' ? String(value) : 'a';
    const misfit = wrongValue(f, value, 'text', `value: '${text}'`);
    // What is no text adds nothing; an object is a mistake.
    return typeof value === 'object' && value !== null ? misfit : { ...misfit, ignored: true };
  }
  if (f === 'add' && !Number.isSafeInteger(value))
    return wrongValue(f, value, 'a whole number', 'value: -1');
  if (f === 'cas' && !(Array.isArray(value) && value.length >= 2))
    return wrongValue(f, value, '[expected, new]', 'value: [1, 2]');
  if (f === 'cas' && (value as unknown[]).length > 2)
    return { ...wrongValue(f, value, '[expected, new]', 'value: [1, 2]'), ignored: true };
  return null;
}

export const READS =
  'only reads; what it must answer stands in require: { outcomes: { id: { ok: ... } } }';

export function wrongValue(f: string, value: unknown, wants: string, example: string): ValueMisfit {
  const reason =
    value === null || value === undefined
      ? `${f} needs a value: ${wants}`
      : `${f} takes ${wants}, not ${JSON.stringify(value)}`;
  return { path: [], reason, fix: `write ${example}` };
}
