// Adds the fields that a service's schemas, reads and models reveal.

import { guessValue, Reference, sampleJsonSchema } from '../../project/index.ts';
import type { FieldRead, JsonSchema, SchemaUse } from '../probe/observations.ts';
import { toKey, type Draft } from './draft.ts';
import {
  findFailedCall,
  findPropertyOfMissing,
  listMessages,
  listMissingNames,
} from './messages.ts';
import {
  CREDENTIAL_HEADER,
  getResource,
  isIdName,
  ISSUED,
  splitWords,
  toSingular,
  UNIQUE_HEADER,
} from './names.ts';
import type { Attempt } from './sender.ts';
import {
  getAt,
  getName,
  isEmpty,
  isPlainObject,
  listChildren,
  type Address,
  type Template,
} from './template.ts';

const WRAPPER = /^(user|data|payload|input|attributes)$/;
/** Fields that an update reads only to refuse or to overwrite them. */
const GENERATED = /^(_?id|__v|(created|updated|deleted)_?(at|on))$/i;
/** Methods of strings and arrays that are more often the names of fields. */
const USUALLY_FIELD = /^(anchor|big|bold|fixed|link|search|small|sub|entries|keys|values)$/;
const PROTOTYPES = { string: String.prototype, array: Array.prototype, number: Number.prototype };
const LIST_OF_OBJECTS = /^(\w*[iI]tems|\w*[lL]ines|products)$/;

export const toAddress = ({ place, path }: FieldRead): Address => [place, ...path];

/** Applies what one attempt showed, whether or not it succeeded. */
export function addObservedFields(draft: Draft, attempt: Attempt): void {
  const { schemas, models } = attempt.outcome;
  const reads = attempt.outcome.reads.map(toAddress);
  fitTypeToMethod(draft, attempt, reads);
  for (const use of schemas) applySchema(draft, use);
  for (const model of models) draft.rememberSchema(model, null);
  fillWholeObjects(draft, reads, models[0]);
  addReadFields(
    draft,
    attempt,
    reads.filter((one) => !draft.isValidated(one)),
  );
  replaceUnusedObjects(draft, attempt);
  addHeaders(draft, reads, (name) => UNIQUE_HEADER.test(name));
  copyTypes(draft, attempt);
}

/** Adds the required fields of a schema, and replaces guesses. Examples stay. */
export function applySchema(draft: Draft, use: SchemaUse): void {
  const { schema, place } = use;
  const root = toAddress(use);
  const isUnsent = place === 'body' && draft.template.method === 'get';
  if (draft.appliedSchemas.has(toKey(use)) || isUnsent) return;
  draft.appliedSchemas.add(toKey(use));
  draft.rememberSchema(schema, root);
  const merge = (address: Address, sample: unknown): void => {
    const old = draft.get(address);
    const isGuess = draft.guessed.delete(toKey(address));
    if (isPlainObject(sample) && isPlainObject(old))
      for (const [key, child] of listChildren(sample)) merge([...address, key], child);
    else if (isGuess || isEmpty(old) || (place === 'path' && !(old instanceof Reference))) {
      draft.set(address, sample);
      draft.chosen.delete(toKey(address));
    }
  };
  const sample = sampleJsonSchema(schema, getName(root), draft.template.route);
  // A schema with no properties says nothing about the fields.
  if (place === 'body' && !isEmpty(sample)) draft.validated.push(root);
  if (sample === undefined) return;
  if (place === 'body' || root.length > 1) merge(root, sample);
  else
    for (const [key, child] of listChildren(sample))
      if ([schema['required']].flat().includes(key) && !CREDENTIAL_HEADER.test(String(key)))
        merge([place, key], child);
}

export function addReadFields(
  draft: Draft,
  { values, outcome }: Attempt,
  reads: readonly Address[],
): void {
  const { route, method } = draft.template;
  const call = findFailedCall(listMessages(outcome));
  const missing = reads.filter(
    (address) =>
      address[0] === 'body' &&
      address.length > 1 &&
      method !== 'get' &&
      typeof address.at(-1) === 'string' &&
      draft.get(address) === undefined &&
      getName(address) !== call?.method &&
      !isSentAsHeader(getName(address), values) &&
      !(route.includes('{') && GENERATED.test(getName(address))),
  );
  const property = findPropertyOfMissing(listMessages(outcome));
  // The error concerns the last field that was read, unless a name fits better.
  const isList = (address: Address): boolean => Array.isArray(guessValue(getName(address)));
  const needsList = property === 'length' || listTypesWith(property).join() === 'array';
  const suspects = needsList ? missing.filter(isList) : [];
  const suspect = suspects.at(-1) ?? missing.at(-1);
  for (const address of missing) {
    const name = getName(address);
    const used = address === suspect && !isIdName(name) ? property : undefined;
    const isWrapper =
      missing.length === 1 &&
      (WRAPPER.test(name) || splitWords(route).map(toSingular).includes(name));
    const typed = guessValueWith(used, name);
    if (LIST_OF_OBJECTS.test(name) || (used !== undefined && needsList))
      draft.addGuess(address, [{}]);
    else if (typed !== undefined) draft.addGuess(address, typed);
    else if (isWrapper || used !== undefined) draft.addGuess(address, {});
    else draft.addGuess(address, guessValue(name));
  }
}

/** A service may look for a token in the body first, where a guess would hide the real one. */
function isSentAsHeader(name: string, { header }: Template): boolean {
  const words = splitWords(name);
  return (
    ISSUED.test(name) &&
    Object.keys(header).some((one) => words.every((word) => splitWords(one).includes(word)))
  );
}

/** Lists the JSON types whose values have this method. */
function listTypesWith(method = ''): string[] {
  return Object.entries(PROTOTYPES)
    .filter(([, prototype]) => typeof Reflect.get(prototype, method) === 'function')
    .flatMap(([type]) => (USUALLY_FIELD.test(method) ? [] : type));
}

/** Makes up a value that has this method. If several types have it, the field's name decides. */
function guessValueWith(method: string | undefined, name: string): unknown {
  const types = listTypesWith(method);
  if (types.length === 0) return undefined;
  const guess = guessValue(name);
  if (types.length > 1 && types.includes(Array.isArray(guess) ? 'array' : typeof guess))
    return guess;
  return types[0] === 'array' ? [{}] : guessValue(name, types[0]);
}

/** Changes the type of a field on which the service called a method that its value lacks. */
function fitTypeToMethod(draft: Draft, { outcome }: Attempt, reads: readonly Address[]): void {
  const call = findFailedCall(listMessages(outcome));
  if (call === undefined) return;
  const inBody = reads.filter((one) => one[0] === 'body' && one.length > 1);
  // The probe sees the method being read from an object, but not from a string or a number.
  const read = inBody.findLast((one) => one.length > 2 && one.at(-1) === call.method);
  const address =
    (read?.slice(0, -1) as Address | undefined) ??
    inBody.findLast((one) => one.at(-1) === call.receiver);
  if (address === undefined || draft.isValidated(address)) return;
  const name = typeof address.at(-1) === 'number' ? toSingular(getName(address)) : getName(address);
  const value = guessValueWith(call.method, name);
  if (value !== undefined) draft.tryNext(address, [value]);
}

export function addHeaders(
  draft: Draft,
  reads: readonly Address[],
  isWanted: (name: string) => boolean,
): void {
  for (const address of reads)
    if (address[0] === 'header' && address.length === 2 && isWanted(getName(address)))
      draft.addGuess(address, guessValue(getName(address), 'string'));
}

function listEmptyObjects(draft: Draft): Address[] {
  return [['body'] as const, ...draft.fields.map(({ address }) => address)].filter(
    (address) => toKey(draft.get(address)) === '{}' && !draft.isValidated(address),
  );
}

/** Fills an object that the service passed on whole, from the request that creates such items or from a model. */
function fillWholeObjects(
  draft: Draft,
  reads: readonly Address[],
  model: JsonSchema | undefined,
): void {
  for (const address of listEmptyObjects(draft)) {
    const name = getName(address);
    const isItem =
      address.length === 1 || WRAPPER.test(name) || name === getResource(draft.template.route);
    if (!isItem || !reads.some((one) => toKey(one) === toKey(address))) continue;
    const similar = getAt({ body: draft.context.findSimilarBody?.() }, address);
    if (isPlainObject(similar) && !isEmpty(similar)) draft.tryNext(address, [similar]);
    else if (model !== undefined) draft.resample(address, model);
  }
}

/** A field that was sent as an object, in which the service missed nothing, is not an object. */
function replaceUnusedObjects(draft: Draft, { template, outcome }: Attempt): void {
  if (listMissingNames(listMessages(outcome)).length > 0) return;
  for (const address of listEmptyObjects(draft)) {
    const name =
      typeof address.at(-1) === 'number' ? toSingular(getName(address)) : getName(address);
    if (address.length > 1 && toKey(getAt(template, address)) === '{}')
      draft.tryNext(address, [guessValue(name)]);
  }
}

/** Replaces guesses with values of the type that a model or the response has for the field. */
function copyTypes(draft: Draft, { template, outcome }: Attempt): void {
  for (const field of [...draft.guessed.values()]) {
    const { address, name } = field;
    const value = draft.get(address);
    const schema = draft.getSchema(field);
    if (isEmpty(value) || isPlainObject(value) || value instanceof Reference) continue;
    const isDefault = outcome.isAccepted && getAt(template, address) === undefined;
    const type = typeof (isDefault ? getAt(outcome.body, [name]) : undefined);
    if (schema?.['type'] !== undefined) draft.resample(address, schema);
    else if (type === 'boolean' || type === 'number') draft.set(address, guessValue(name, type));
  }
}
