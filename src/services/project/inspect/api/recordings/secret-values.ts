// Decides which values of a recording are secret. It extends the rules for environment variables.

import {
  findSecrets,
  isSecretName as isSecretVariable,
  listGenerated,
} from '../../../../../util/index.ts';
import { splitWords } from '../samples/formats.ts';

const OTHER_SECRET_NAME =
  /(?:^|_)(?:otp|totp|cvv|cvc|ssn|iban|[cx]srf|sid|session|session_id|passcode|card_number|(?:verification|recovery|reset|security|mfa)_code)$/;
const PUBLIC_KEY_NAME = /idempotency|(?:^|_)(?:is|has)_/;
const NUMERIC_SECRET_NAME = /pass|pin$|otp|cv[vc]|ssn|card_?number|code$|secret/i;
const ID_NAME = /(?:^|_)(?:id|uuid|guid|slug|sku|ref|reference|number|isbn)s?$/;
const JWT = /\beyJ[\w-]{5,}\.[\w-]{5,}\./;
const KEY_PREFIX = /\b(?:[sr]k[-_]|whsec_|gh[opsu]_|xox[abp]-|AKIA)[\w-]{8}|PRIVATE KEY-----/;
/** An argument in a GraphQL query. */
const INLINE_SECRET = /(?:password|secret|token|apikey)\s*:\s*["']/i;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const OBJECT_ID = /^[\da-f]{24}$/i;
const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.+Z-]+$/;
/** Only the start of a longer text is searched, so all of it counts as secret. */
const MAX_SEARCHED_LENGTH = 16_384;
const MIN_TOKEN_LENGTH = 16;

function toSnakeCase(name: string): string {
  return splitWords(name).join('_');
}

export function isSecretName(name: string): boolean {
  // In a request, a license is a plate or a legal text. A license key is still a key.
  const words = toSnakeCase(name).replace('license', '');
  if (PUBLIC_KEY_NAME.test(words)) return false;
  return OTHER_SECRET_NAME.test(words) || isSecretVariable(words);
}

export function isIdName(name: string): boolean {
  return ID_NAME.test(toSnakeCase(name));
}

/** Whether a text looks like the output of an id or token generator. */
export function isGenerated(text: string): boolean {
  return (
    /^[\w.~+/=-]{12,4096}$/.test(text) &&
    !TIMESTAMP.test(text) &&
    (JWT.test(text) || findSecrets('', text).length > 0)
  );
}

/** Whether two equal texts of this form are too unlikely to be a coincidence. */
export function isOpaque(text: string): boolean {
  return /^\S{8,}$/.test(text) && /\d|[a-z][A-Z]/.test(text) && !TIMESTAMP.test(text);
}

/** Whether a text looks like something that a service issues, and that no user types. */
export function isToken(text: string): boolean {
  return text.length >= MIN_TOKEN_LENGTH && isGenerated(text);
}

/** Checks the Luhn digit. */
function isCardNumber(text: string): boolean {
  if (!/^[2-6](?:[ -]?\d){12,18}$/.test(text)) return false;
  const digits = text.match(/\d/g)!.map(Number).reverse();
  const terms = digits.map((digit, at) => (at % 2 === 0 ? digit : 2 * digit - (digit > 4 ? 9 : 0)));
  return terms.reduce((sum, term) => sum + term) % 10 === 0;
}

export function isSecretValue(name: string, value: string | number): boolean {
  if (isCardNumber(String(value))) return true;
  if (typeof value === 'number') return isSecretName(name) && NUMERIC_SECRET_NAME.test(name);
  if (value === '') return false;
  if (isSecretName(name) || value.length > MAX_SEARCHED_LENGTH) return true;
  if ([JWT, KEY_PREFIX, INLINE_SECRET].some((pattern) => pattern.test(value))) return true;
  if ([UUID, OBJECT_ID, TIMESTAMP].some((one) => one.test(value))) return false;
  if (isIdName(name) && listGenerated(value).length === 0) return false;
  // Coupons and product codes look random too, but have no lower-case letters.
  return findSecrets('', value).some((part) => part !== value || !/^[A-Z\d-]{0,19}$/.test(part));
}
