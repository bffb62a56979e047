import { fact, factText, suggest, type Fact } from '../../../util/index.ts';
import {
  validateNoValue,
  READ_DESCRIPTION,
  describeProblem,
  describeWrongValue,
  type ValueValidation,
} from '../../kit/operation-values.ts';
import type { FinalWriteContext, OperationRequest, ProtocolWorkload } from '../../kit/protocol.ts';
import { generateBankValue, kindOf, MERCHANT } from './bank.ts';

/** The bank operations. bank-model.ts says what they mean. */
export const bankWorkload: ProtocolWorkload = {
  operationNouns: { reads: 'reads', writes: 'transactions' },
  operations: ['transfer', 'order', 'audit', 'read'],
  generateValue: generateBankValue,
  validateValue: (operation, key, value) => validateBankValue(operation, key, value),
  createFinalWrite: (context) =>
    createFinalTransfer(context, [MERCHANT], (context.config as { fee?: number }).fee),
};

/**
 * Returns a transfer of 1 that involves `key`, from the richest account, or null if none has funds.
 * @param others Further accounts, which count as able to pay until a read shows otherwise.
 */
export function createFinalTransfer(
  { key, values }: FinalWriteContext,
  others: readonly string[],
  fee = 0,
): OperationRequest | null {
  const getFunds = (account: string): number => Number(values.get(account) ?? 1 + fee);
  const [payer, next] = [...new Set([...values.keys(), ...others])]
    .filter((account) => kindOf(account) === kindOf(key))
    .sort((a, b) => getFunds(b) - getFunds(a));
  if (next === undefined || getFunds(payer!) < 1 + fee) return null;
  return { f: 'transfer', key: payer!, value: { to: payer === key ? next : key, amount: 1 } };
}

/** Like {@link createFinalTransfer}, where money only leaves the accounts that the clients read. */
export function createFinalPayment({ key, values }: FinalWriteContext): OperationRequest | null {
  const payer = [key, ...values.keys()].find((account) => Number(values.get(account)) >= 1);
  return payer === undefined ? null : { f: 'transfer', key: payer, value: { to: key, amount: 1 } };
}

const TRANSFER = '{ to: y, amount: 30 }';

/**
 * Validates the value of a bank operation. With `separateLedgers`, payer and payee are in different
 * services.
 */
function validateBankValue(
  f: string,
  key: string,
  value: unknown,
  separateLedgers = false,
): ValueValidation {
  switch (f) {
    case 'transfer': {
      const error = validateFields(f, value, { to: 'name', amount: 'amount' }, TRANSFER);
      if (error !== null || separateLedgers || (value as { to: unknown }).to !== key) return error;
      return {
        path: ['to'],
        ...describeProblem(
          fact`${key} cannot pay itself`,
          fact`use a different account for ${'`to`'} or ${'`key`'}`,
        ),
      };
    }
    case 'order':
      if (key === MERCHANT)
        return {
          path: [],
          ...describeProblem(
            fact`${key} is the seller and cannot place an order`,
            fact`use a different ${'`key`'}`,
          ),
        };
      return validateFields(f, value, { price: 'amount' }, '{ price: 7 }');
    case 'audit':
      return validateAccountList(value);
    case 'change':
      return validateNoValue(f, value, 'increments the version of the key');
    default:
      return validateNoValue(f, value, READ_DESCRIPTION);
  }
}

/** Like {@link validateBankValue}, for protocols whose accounts are split between two services. */
export function validateTwoLedgerValue(f: string, key: string, value: unknown): ValueValidation {
  return validateBankValue(f, key, value, true);
}

type Field = 'name' | 'amount';

function validateFields(
  f: string,
  value: unknown,
  fields: Readonly<Record<string, Field>>,
  example: string,
): ValueValidation {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return describeWrongValue(f, value, example, `value: ${example}`);
  const written = value as Readonly<Record<string, unknown>>;
  const isMissing = Object.keys(fields).some((key) => !Object.hasOwn(written, key));
  const other = Object.keys(written).find((key) => !Object.hasOwn(fields, key));
  const text = fact`${f} takes ${example}; "${other ?? ''}" is not a known key`;
  const unknown: ValueValidation =
    other === undefined
      ? null
      : {
          path: [],
          key: other,
          reason: factText(text),
          text,
          fix: isMissing ? suggest(other, Object.keys(fields)) : `remove ${other}`,
        };
  if (isMissing && unknown !== null) return unknown;
  for (const [key, field] of Object.entries(fields)) {
    if (!Object.hasOwn(written, key))
      return {
        path: [],
        ...describeProblem(fact`${f} takes ${example}, but ${key} is missing`, fact`add ${key}`),
      };
    const error = field === 'name' ? validateName(written[key]) : validateAmount(written[key]);
    if (error !== null)
      return {
        path: [key],
        ...describeProblem(
          fact`${f} takes ${example}, but ${key} is ${JSON.stringify(written[key])}`,
          error,
        ),
      };
  }
  return unknown === null ? null : { ...unknown, ignored: true };
}

function validateName(value: unknown): Fact | null {
  if (typeof value === 'string') return null;
  return typeof value === 'number' ? fact`put "${value}" in quotes` : fact`use an account name`;
}

function validateAmount(value: unknown): Fact | null {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value > 0) return null;
  const meant = typeof value === 'string' && /^[1-9]\d{0,14}$/.test(value) ? ` (${value})` : '';
  return fact`use an integer of 1 or more${meant}`;
}

/**
 * Validates an audit's account list. Without a list, the audit reads the account named by its key.
 */
function validateAccountList(value: unknown): ValueValidation {
  if (value === null || value === undefined) return null;
  if (!Array.isArray(value) || value.length === 0)
    return {
      ...describeWrongValue('audit', value, 'a list of accounts', 'value: [x, y]'),
      ignored: true,
    };
  const index = value.findIndex((name) => typeof name !== 'string' && typeof name !== 'number');
  if (index < 0) return null;
  return {
    path: [index],
    ...describeProblem(
      fact`audit takes a list of accounts, but one element is ${JSON.stringify(value[index])}`,
      fact`use an account name`,
    ),
  };
}
