import { suggest } from '../../../util/nearest.ts';
import { noValue, READS, wrongValue, type Fit } from '../../kit/operation-values.ts';
import type { ProtocolWorkload } from '../../kit/protocol.ts';
import { bankValueFor, MERCHANT } from './bank.ts';

/**
 * The bank operations. They are checked by the protocol's invariants, not against a sequential
 * model.
 */
export const bankWorkload: ProtocolWorkload = {
  operations: ['transfer', 'order', 'audit', 'read'],
  generateValue: bankValueFor,
  validateValue: (operation, key, value) => bankMisfit(operation, key, value),
};

const TRANSFER = '{ to: y, amount: 30 }';

/**
 * Validates the value of a bank operation. With `separateLedgers`, payer and payee are in different
 * services.
 */
function bankMisfit(f: string, key: string, value: unknown, twoBooks = false): Fit {
  switch (f) {
    case 'transfer': {
      const misfit = fieldsMisfit(f, value, { to: 'name', amount: 'amount' }, TRANSFER);
      if (misfit !== null || twoBooks || (value as { to: unknown }).to !== key) return misfit;
      return {
        path: ['to'],
        reason: `${key} cannot pay itself`,
        fix: 'use a different account for `to` or `key`',
      };
    }
    case 'order':
      if (key === MERCHANT)
        return {
          path: [],
          reason: `${key} is the seller and cannot place an order`,
          fix: 'use a different `key`',
        };
      return fieldsMisfit(f, value, { price: 'amount' }, '{ price: 7 }');
    case 'audit':
      return namesMisfit(value);
    case 'change':
      return noValue(f, value, 'increments the version of the key');
    default:
      return noValue(f, value, READS);
  }
}

/** Like {@link validateBankValue}, for protocols whose accounts are split between two services. */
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
          reason: `${f} takes ${example}; "${other}" is not a known key`,
          fix: isMissing ? suggest(other, Object.keys(fields)) : `remove ${other}`,
        };
  if (isMissing && unknown !== null) return unknown;
  for (const [key, field] of Object.entries(fields)) {
    if (!Object.hasOwn(written, key))
      return {
        path: [],
        reason: `${f} takes ${example}, but ${key} is missing`,
        fix: `add ${key}`,
      };
    const misfit = field === 'name' ? nameMisfit(written[key]) : amountMisfit(written[key]);
    if (misfit !== null)
      return {
        path: [key],
        reason: `${f} takes ${example}, but ${key} is ${JSON.stringify(written[key])}`,
        fix: misfit,
      };
  }
  return unknown === null ? null : { ...unknown, ignored: true };
}

function nameMisfit(value: unknown): string | null {
  if (typeof value === 'string') return null;
  return typeof value === 'number' ? `put "${value}" in quotes` : 'use an account name';
}

function amountMisfit(value: unknown): string | null {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value > 0) return null;
  const meant = typeof value === 'string' && /^[1-9]\d{0,14}$/.test(value) ? ` (${value})` : '';
  return `use an integer of 1 or more${meant}`;
}

/**
 * Validates an audit's account list. Without a list, the audit reads the account named by its key.
 */
function namesMisfit(value: unknown): Fit {
  if (value === null || value === undefined) return null;
  if (!Array.isArray(value) || value.length === 0)
    return { ...wrongValue('audit', value, 'a list of accounts', 'value: [x, y]'), ignored: true };
  const at = value.findIndex((name) => typeof name !== 'string' && typeof name !== 'number');
  if (at < 0) return null;
  return {
    path: [at],
    reason: `audit takes a list of accounts, but one element is ${JSON.stringify(value[at])}`,
    fix: 'use an account name',
  };
}
