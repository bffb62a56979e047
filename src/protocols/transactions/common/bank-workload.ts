import { suggest } from '../../../util/nearest.ts';
import { noValue, READS, wrongValue, type Fit } from '../../kit/operation-values.ts';
import type { ProtocolWorkload } from '../../kit/protocol.ts';
import { bankValueFor, MERCHANT } from './bank.ts';

/** The operations of a bank. The protocol's invariants check them, not a sequential model. */
export const bankWorkload: ProtocolWorkload = {
  operations: ['transfer', 'order', 'audit', 'read'],
  generateValue: bankValueFor,
  validateValue: (operation, key, value) => bankMisfit(operation, key, value),
};

const TRANSFER = '{ to: y, amount: 30 }';

/** The operations of the bank, in every protocol that moves money and goods. `twoBooks`: payer and payee are in two books. */
function bankMisfit(f: string, key: string, value: unknown, twoBooks = false): Fit {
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

type Field = 'name' | 'amount';

function fieldsMisfit(
  f: string,
  value: unknown,
  fields: Readonly<Record<string, Field>>,
  example: string,
): Fit {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return wrongValue(f, value, example, `value: ${example}`);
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
    return { ...wrongValue('audit', value, 'a list of accounts', 'value: [x, y]'), ignored: true };
  const at = value.findIndex((name) => typeof name !== 'string' && typeof name !== 'number');
  if (at < 0) return null;
  return {
    path: [at],
    reason: `audit takes a list of accounts, and one is ${JSON.stringify(value[at])}`,
    fix: 'write the name of an account',
  };
}
