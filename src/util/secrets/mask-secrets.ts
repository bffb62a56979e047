// Overview: Keeps secrets out of all output. Whatever reads a setting passes it to `addVariables`,
// `find-secrets.ts` picks the secrets, and the functions that print or write call `maskSecrets`.
// A run itself always sees the real values, and a stored run has their fingerprints.

import escapeRegExp from 'escape-string-regexp';

import { findSecrets, isOrdinaryText, isPublicName } from './find-secrets.ts';
import { listEncodedForms, SecretMatcher } from './secret-matcher.ts';

export const MASK = '***';

export type EnvEntry = readonly [name: string, value: string];

/** Matching takes time in proportion to a secret's length. A private key is shorter than this. */
const MAX_SECRET_LENGTH = 16_384;
const MIN_LABELLED_LENGTH = 3;
/** The text before a password in a URL or a command line. */
const PREFIX = String.raw`:\/\/[^\s/:@]{0,64}:(?=[^\s/@]*@)|--[a-z-]{0,20}(?:pass(?:word)?|secret|token) `;
const LABELS = ['pass(?:word|wd)?', 'pwd', 'secret', 'token', 'api[_-]?key'];
/** The text after a label in a form or JSON. An unquoted JSON value is never masked. */
const SEPARATOR = String.raw`=|\\{0,8}["']?: ?\\{0,8}["']`;

// This state is per thread, like the module cache. Workers and their parent exchange entries.
const entries = new Map<string, EnvEntry>();
const secrets = new Set<string>();
const publicNames = new Set<string>();
let takenCount = 0;
let mask: ((text: string) => string) | null = null;

/** Masks the secrets among these variables from now on. */
export function addVariables(variables: Iterable<EnvEntry>): void {
  for (const [name, whole] of variables) {
    const value = whole.slice(0, MAX_SECRET_LENGTH);
    if (entries.has(`${name}=${value}`)) continue;
    entries.set(`${name}=${value}`, [name, value]);
    // A mask that covered a quote or a backslash at the edge could break the syntax around it.
    for (const secret of findSecrets(name, value))
      secrets.add(secret.replace(/^[\s"'\\]+/, '').replace(/(?<![\s"'\\])[\s"'\\]+$/, ''));
    addPublicNames(isPublicName(name, value) ? [name, value] : [name]);
    mask = null;
  }
}

export function listKnownVariables(): EnvEntry[] {
  return [...entries.values()];
}

/** Returns the variables that were added since the last call. */
export function takeNewVariables(): EnvEntry[] {
  const added = takenCount === entries.size ? [] : [...entries.values()].slice(takenCount);
  takenCount = entries.size;
  return added;
}

/** Keeps these names readable, even if a password is a part of one. */
export function addPublicNames(names: Iterable<string>): void {
  const { size } = publicNames;
  for (const name of names) publicNames.add(name.toLowerCase());
  if (publicNames.size > size) mask = null;
}

export function maskSecrets(text: string): string {
  return secrets.size === 0 ? text : (mask ??= createMask())(text);
}

/** Whether any part of a variable's value is masked, at least next to its name. */
export function isMasked([name, value]: EnvEntry): boolean {
  return !maskSecrets(`${name}=${value}`).endsWith(`=${value}`);
}

/** Masks the strings in arrays and plain objects. Any other object is returned as it is. */
export function maskData<Value>(value: Value): Value {
  return secrets.size === 0 ? value : (maskValue(value, new Map()) as Value);
}

function maskValue(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value === 'string') return maskSecrets(value);
  if (typeof value !== 'object' || value === null) return value;
  const prototype = Object.getPrototypeOf(value) as object | null;
  // A test runner may have its own `Object`.
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  if (!isPlain && !Array.isArray(value)) return value;
  if (!copies.has(value)) {
    const copy = Array.isArray(value) ? [] : {};
    copies.set(value, copy);
    for (const [key, item] of Object.entries(value))
      Reflect.set(copy, maskSecrets(key), maskValue(item, copies));
  }
  return copies.get(value);
}

function createMask(): (text: string) => string {
  const names = [...publicNames].join('\n');
  const isPublic = (text: string): boolean => names.includes(text.toLowerCase());
  const ordinary = new Set([...secrets].filter((one) => isOrdinaryText(one) || isPublic(one)));
  const matcher = new SecretMatcher(
    [...secrets].flatMap((secret) => [
      ...(ordinary.has(secret) ? [] : [secret]),
      ...listEncodedForms(secret),
    ]),
    isPublic,
  );
  const words = [...ordinary]
    .filter((secret) => secret.length >= MIN_LABELLED_LENGTH)
    .map(escapeRegExp);
  // A name of one word, such as `KEY`, could be any field.
  const ownLabels = [...entries.values()].flatMap(([name, value]) =>
    ordinary.has(value) && findSecrets(name, value).length > 0 && /^\w+_\w+$/.test(name)
      ? name
      : [],
  );
  const label = `${PREFIX}|(?:${[...LABELS, ...ownLabels].join('|')})(?:${SEPARATOR})`;
  const labelled = new RegExp(`(${label})(?:${words.join('|')})(?![\\w-])`, 'gi');
  return (text) => {
    let masked = '';
    let at = 0;
    for (const [start, end] of matcher.find(text)) {
      masked += text.slice(at, start) + MASK;
      at = end;
    }
    masked += text.slice(at);
    return words.length === 0 ? masked : masked.replace(labelled, `$1${MASK}`);
  };
}
