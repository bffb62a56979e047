import { MERCHANT } from '../transactions/common/bank.ts';
import { suggest } from '../../util/nearest.ts';

/** What is wrong with the `value:` of an operation. */
export interface ValueMisfit {
  /** Where inside the value; empty: all of it. */
  readonly path: readonly (string | number)[];
  /** A key that should not be there. */
  readonly key?: string;
  readonly reason: string;
  readonly fix: string;
  /** The operation does its work without looking at it: worth a warning, and no reason to refuse the file. */
  readonly ignored?: true;
  /** The operation takes no value at all: it does not stand in the history either, where a checker would believe it. */
  readonly takesNone?: true;
}

/** Null: the value is one that the operation takes. */
type Fit = ValueMisfit | null;

/** For operations that are told nothing. `does`: what they do without it. */
export function noValue(f: string, value: unknown, does: string): Fit {
  if (value === null || value === undefined) return null;
  const reason = `${f} takes no value: it ${does}`;
  return { path: [], reason, fix: 'remove `value`', ignored: true, takesNone: true };
}

/** The operations of the bank, in every protocol that moves money and goods. `twoBooks`: payer and payee are in two books. */
export function bankMisfit(f: string, key: string, value: unknown, twoBooks = false): Fit {
  switch (f) {
    case 'transfer': {
      const misfit = fieldsMisfit(f, value, { to: 'name', amount: 'amount' }, TRANSFER);
      if (misfit !== null || twoBooks || (value as { to: unknown }).to !== key) return misfit;
      return {
        path: ['to'],
        reason: `${key} cannot pay itself`,
        fix: 'name another account in `to` or `key`',
      };
    }
    case 'order':
      if (key === MERCHANT)
        return { path: [], reason: `${key} sells, and cannot order`, fix: 'name another `key`' };
      return fieldsMisfit(f, value, { price: 'amount' }, '{ price: 7 }');
    case 'audit':
      return namesMisfit(value);
    case 'change':
      return noValue(f, value, 'moves the key to its next version');
    default:
      return noValue(f, value, READS);
  }
}

/** As {@link bankMisfit}, for protocols in which accounts are with two services, each with books of its own. */
export function twoBooksMisfit(f: string, key: string, value: unknown): Fit {
  return bankMisfit(f, key, value, true);
}

/** The operations of lock services. */
export function lockMisfit(f: string, _key: string, value: unknown): Fit {
  return noValue(f, value, f === 'increment' ? 'adds 1 under the lock' : 'reads under the lock');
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
    const misfit = wrong(f, value, 'text', `value: '${text}'`);
    // What is no text adds nothing; an object is a mistake.
    return typeof value === 'object' && value !== null ? misfit : { ...misfit, ignored: true };
  }
  if (f === 'add' && !Number.isSafeInteger(value))
    return wrong(f, value, 'a whole number', 'value: -1');
  if (f === 'cas' && !(Array.isArray(value) && value.length >= 2))
    return wrong(f, value, '[expected, new]', 'value: [1, 2]');
  if (f === 'cas' && (value as unknown[]).length > 2)
    return { ...wrong(f, value, '[expected, new]', 'value: [1, 2]'), ignored: true };
  return null;
}

const TRANSFER = '{ to: y, amount: 30 }';
const READS =
  'only reads; what it must answer stands in require: { outcomes: { id: { ok: ... } } }';

function wrong(f: string, value: unknown, wants: string, example: string): ValueMisfit {
  const reason =
    value === null || value === undefined
      ? `${f} needs a value: ${wants}`
      : `${f} takes ${wants}, not ${JSON.stringify(value)}`;
  return { path: [], reason, fix: `write ${example}` };
}

type Field = 'name' | 'amount';

function fieldsMisfit(
  f: string,
  value: unknown,
  fields: Readonly<Record<string, Field>>,
  example: string,
): Fit {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return wrong(f, value, example, `value: ${example}`);
  const written = value as Readonly<Record<string, unknown>>;
  const isMissing = Object.keys(fields).some((key) => !Object.hasOwn(written, key));
  const other = Object.keys(written).find((key) => !Object.hasOwn(fields, key));
  const unknown: Fit =
    other === undefined
      ? null
      : {
          path: [],
          key: other,
          reason: `${f} takes ${example}, and no "${other}"`,
          fix: isMissing ? suggest(other, Object.keys(fields)) : `remove ${other}`,
        };
  if (isMissing && unknown !== null) return unknown;
  for (const [key, field] of Object.entries(fields)) {
    if (!Object.hasOwn(written, key))
      return {
        path: [],
        reason: `${f} takes ${example}, and ${key} is missing`,
        fix: `write ${key}`,
      };
    const misfit = field === 'name' ? nameMisfit(written[key]) : amountMisfit(written[key]);
    if (misfit !== null)
      return {
        path: [key],
        reason: `${f} takes ${example}, and ${key} is ${JSON.stringify(written[key])}`,
        fix: misfit,
      };
  }
  return unknown === null ? null : { ...unknown, ignored: true };
}

function nameMisfit(value: unknown): string | null {
  if (typeof value === 'string') return null;
  return typeof value === 'number' ? `write "${value}" in quotes` : 'write the name of an account';
}

function amountMisfit(value: unknown): string | null {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value > 0) return null;
  const meant = typeof value === 'string' && /^[1-9]\d{0,14}$/.test(value) ? ` (${value})` : '';
  return `write a whole number of 1 or more${meant}`;
}

/** An audit without a list reads the account of its key. */
function namesMisfit(value: unknown): Fit {
  if (value === null || value === undefined) return null;
  if (!Array.isArray(value) || value.length === 0)
    return { ...wrong('audit', value, 'a list of accounts', 'value: [x, y]'), ignored: true };
  const at = value.findIndex((name) => typeof name !== 'string' && typeof name !== 'number');
  if (at < 0) return null;
  return {
    path: [at],
    reason: `audit takes a list of accounts, and one is ${JSON.stringify(value[at])}`,
    fix: 'write the name of an account',
  };
}
