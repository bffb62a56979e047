// Overview: Keeps secrets out of all output. Whatever reads a setting passes it to `addVariables`,
// and `find-secrets.ts` picks the secrets. Those of files and calls go to `addSecrets`. The functions
// that print or write call `maskSecrets`. A run itself always sees the real values, and a stored
// run has the fingerprints of its variables.

import { EncodedValues } from './encoded-runs.ts';
import { findSecrets, isOrdinaryText, isPublicName } from './find-secrets.ts';
import { listGenerated } from './generated-text.ts';
import { isWrittenInSource } from './scan-text.ts';
import { listDecodings, listEncodedForms, SecretMatcher, type Span } from './secret-matcher.ts';

export const MASK = '***';

export type EnvEntry = readonly [name: string, value: string];

/** Threads exchange these rules, so that all of them mask the same text. */
export type MaskingRule =
  | EnvEntry
  | { readonly secret: string }
  | { readonly dataSet: readonly string[] }
  | { readonly publicName: string };

/** Matching takes time in proportion to a secret's length. A private key is shorter than this. */
const MAX_SECRET_LENGTH = 16_384;
/** The values of a larger data set are encoded only when an output has their start. */
const MAX_ENCODED_VALUES = 2_000;
const MAX_ALIKE_CREDENTIALS = 100;
const MIN_LABELLED_LENGTH = 3;
/** Fewer decoded bytes are not a key, and could be any data. */
const MIN_KEY_BYTES = 8;
/** The text before a password in a URL, a command line or a header. */
const PREFIX = String.raw`:\/\/[^\s/:@]{0,64}:(?=[^\s/@]*@)|--[a-z-]{0,20}(?:pass(?:word)?|secret|token) |\bbearer `;
const LABELS = ['pass(?:word|wd)?', 'pwd', 'secret', 'token', 'api[_-]?key'];
/** The text after a label in a form or JSON. An unquoted JSON value is never masked. */
const SEPARATOR = String.raw`=|\\{0,8}["']?: ?\\{0,8}["']`;

class SecretSet {
  readonly secrets = new Set<string>();
  readonly #plain = new Set<string>();
  /** Most secrets never reach any output, so they are indexed on first use. */
  readonly #unindexed: string[] = [];
  readonly #encoded = new EncodedValues();
  readonly #anywhere = new SecretMatcher(isPublic);
  readonly #labelled = new SecretMatcher(isPublic);

  /** Returns whether the secret is new. */
  add(whole: string): boolean {
    const secret = trimEdges(whole.slice(0, MAX_SECRET_LENGTH));
    if (secret.length < MIN_LABELLED_LENGTH || secret === MASK || this.secrets.has(secret))
      return false;
    this.secrets.add(secret);
    this.#unindexed.push(secret);
    return true;
  }

  /** Adds the values of a data set, and returns the new ones. */
  addPlain(values: readonly string[]): string[] {
    const added = [...new Set(values)].filter((value) => !this.#plain.has(value));
    for (const value of added) {
      this.#plain.add(value);
      this.#anywhere.add(value.slice(0, MAX_SECRET_LENGTH));
      this.#encoded.add(value.slice(0, MAX_SECRET_LENGTH));
    }
    return added;
  }

  get isEmpty(): boolean {
    return this.secrets.size + this.#plain.size === 0;
  }

  mask(text: string): string {
    if (this.isEmpty) return text;
    for (const secret of [...this.#unindexed.splice(0), ...this.#encoded.takeFrom(text)]) {
      this.#index(secret);
      for (const bytes of listDecodings(secret)) this.#indexDecoded(bytes);
    }
    const masked = replaceSpans(text, this.#anywhere.find(text));
    const spans = [...masked.matchAll(getLabelPattern())].flatMap(({ 0: label, index }): Span[] => {
      const start = index + label.length;
      const end = this.#labelled.findWhole(masked, start);
      return end === start || /[\w-]/.test(masked[end] ?? '') ? [] : [[start, end]];
    });
    return replaceSpans(masked, spans);
  }

  #index(secret: string): void {
    this.#labelled.add(secret);
    if (!isOrdinaryText(secret)) this.#anywhere.add(secret);
    for (const form of listEncodedForms(secret)) this.#anywhere.add(form);
  }

  /** A program decodes a key to its bytes, and a value of a Kubernetes Secret to text. */
  #indexDecoded(bytes: Uint8Array): void {
    if (bytes.length >= MIN_KEY_BYTES)
      for (const form of listEncodedForms(bytes)) this.#anywhere.add(form);
    const text = trimEdges(new TextDecoder().decode(bytes));
    if (/\ufffd|[^\P{Cc}\s]/u.test(text)) return;
    for (const secret of [text, ...findSecrets('', text, false).map(trimEdges)])
      if (secret.length >= MIN_LABELLED_LENGTH) this.#index(secret);
  }
}

// This state is per thread, like the module cache. Workers and their parent exchange rules.
const rules: MaskingRule[] = [];
const entries = new Map<string, EnvEntry>();
let all = new SecretSet();
/** The other secrets depend on the shell and on how far a run has come, so they get no fingerprint. */
let ofVariables = new SecretSet();
const publicNames = new Set<string>();
let labels = new Set(LABELS);
const credentialCounts = new Map<string, number>();
let takenCount = 0;
let publicText = '';
let labelPattern: RegExp | null = null;

/** For a process that runs the commands of one project after those of another. */
export function forgetSecrets(): void {
  for (const collection of [entries, publicNames, credentialCounts]) collection.clear();
  [all, ofVariables, labels] = [new SecretSet(), new SecretSet(), new Set(LABELS)];
  [rules.length, takenCount, publicText, labelPattern] = [0, 0, '', null];
}

/** Masks the secrets among these variables from now on. */
export function addVariables(variables: Iterable<EnvEntry>): void {
  for (const [name, whole] of variables) {
    const value = whole.slice(0, MAX_SECRET_LENGTH);
    if (entries.has(`${name}=${value}`)) continue;
    entries.set(`${name}=${value}`, [name, value]);
    rules.push([name, value]);
    const secrets = findSecrets(name, value);
    for (const secret of secrets) for (const set of [all, ofVariables]) set.add(secret);
    // The padding of base64 makes a key look like the name in an assignment.
    if (value !== '' || listGenerated(name).length === 0) addPublicNames([name]);
    if (isPublicName(name, value)) addPublicNames([value]);
    // A name of one word, such as `KEY`, could be any field.
    const needsLabel = secrets.includes(value) && listGenerated(value).length === 0;
    if (needsLabel && /^\w+_\w+$/.test(name)) {
      labels.add(name);
      labelPattern = null;
    }
  }
}

/** Masks these values from now on. */
export function addSecrets(secrets: Iterable<string>): void {
  for (const secret of secrets) if (all.add(secret)) rules.push({ secret });
}

/** Masks the generated values of one file from now on. */
export function addGenerated(values: readonly string[]): void {
  if (new Set(values).size <= MAX_ENCODED_VALUES) addSecrets(values);
  else addDataSet(values);
}

function addDataSet(values: readonly string[]): void {
  const dataSet = all.addPlain(values);
  if (dataSet.length > 0) rules.push({ dataSet });
}

/**
 * Masks a credential that a call carries. One that is signed again for each call would fill the
 * memory, so only the first of each name and length count.
 */
export function addCredential(name: string, value: string, isOfRun?: () => boolean): void {
  if (all.secrets.has(value)) return;
  const group = `${name} ${value.length}`;
  const count = credentialCounts.get(group) ?? 0;
  if ((count >= MAX_ALIKE_CREDENTIALS && !isWrittenInSource(value)) || isOfRun?.() === true) return;
  credentialCounts.set(group, count + 1);
  addSecrets([value]);
}

export function listKnownVariables(): EnvEntry[] {
  return [...entries.values()];
}

export function listMaskingRules(): readonly MaskingRule[] {
  return rules;
}

/** Returns the rules that were added since the last call. */
export function takeNewMaskingRules(): MaskingRule[] {
  const added = rules.slice(takenCount);
  takenCount = rules.length;
  return added;
}

export function addMaskingRules(added: readonly MaskingRule[]): void {
  for (const rule of added)
    if ('secret' in rule) addSecrets([rule.secret]);
    else if ('dataSet' in rule) addDataSet(rule.dataSet);
    else if ('publicName' in rule) addPublicNames([rule.publicName]);
    else addVariables([rule]);
}

/** Keeps these names readable, even if a secret is a part of one. */
export function addPublicNames(names: Iterable<string>): void {
  for (const name of names) {
    const publicName = name.toLowerCase();
    if (publicNames.has(publicName)) continue;
    publicNames.add(publicName);
    publicText += `${publicName}\n`;
    rules.push({ publicName });
  }
}

/** Keeps a seed or a trace hash readable, although a variable of the shell may have it too. */
export function keepReadable(...values: readonly string[]): void {
  addPublicNames(values.filter((value) => maskSecrets(value) !== value));
}

export function maskSecrets(text: string): string {
  return all.mask(text);
}

/** Whether a variable's value contains the secret of any variable. */
export function hasSecretOfVariable([name, value]: EnvEntry): boolean {
  return !ofVariables.mask(`${name}=${value}`).endsWith(`=${value}`);
}

/** Whether any part of a variable's value is masked, at least next to its name. */
export function isMasked([name, value]: EnvEntry): boolean {
  return !maskSecrets(`${name}=${value}`).endsWith(`=${value}`);
}

/** Masks the strings in arrays and plain objects. Any other object is returned as it is. */
export function maskData<Value>(value: Value): Value {
  return all.isEmpty ? value : (maskValue(value, new Map()) as Value);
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

/** A mask that covered a quote or a backslash at the edge could break the syntax around it. */
function trimEdges(secret: string): string {
  return secret.replace(/^[\s"'\\]+/, '').replace(/(?<![\s"'\\])[\s"'\\]+$/, '');
}

function isPublic(text: string): boolean {
  return publicText.includes(text.toLowerCase());
}

function getLabelPattern(): RegExp {
  return (labelPattern ??= new RegExp(
    `${PREFIX}|(?:${[...labels].join('|')})(?:${SEPARATOR})`,
    'gi',
  ));
}

function replaceSpans(text: string, spans: readonly Span[]): string {
  let masked = '';
  let at = 0;
  for (const [start, end] of spans) {
    if (start >= at) masked += text.slice(at, start) + MASK;
    at = Math.max(at, end);
  }
  return masked + text.slice(at);
}
