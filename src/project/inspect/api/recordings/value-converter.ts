import { isMapping } from '../../../../util/index.ts';
import { Reference, Secret, UniqueText } from '../placeholders.ts';
import { SAMPLE_UUID } from '../samples/formats.ts';
import { guessValue } from '../samples/guess-value.ts';
import { isLoginPath, isUsuallyUnique, toUniqueText } from '../unique-fields.ts';
import type { Recording, Source } from './recording.ts';
import { ACCOUNT_NAME, isEmail, Redactor } from './redactor.ts';
import { ResponseIndex } from './response-index.ts';
import { isGenerated, isSecretName } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import { MARKER, type Binding, type Variables } from './variables.ts';

const REQUEST_ID_NAME = /idempotency|(?:request|correlation)[-_]?id$/i;
const GENERATED_UUID = /^\$.*(?:guid|uuid)$/i;

type Convert = (
  name: string,
  value: string | number,
  siblings: readonly string[] | null,
) => unknown;

/** Turns the recorded values into literals and placeholders. */
export class ValueConverter {
  /** The operation of each request that has been converted, by its index. */
  readonly operations = new Map<number, string>();
  readonly variables: Variables;
  readonly redactor: Redactor;
  readonly #responses: ResponseIndex;
  /** Names that a request has created, which a later login must repeat. */
  readonly #createdNames = new Set<string>();

  constructor({ variables, isTraffic }: Recording, requests: readonly ApiRequest[]) {
    this.variables = variables;
    this.redactor = new Redactor(requests, variables);
    this.#responses = new ResponseIndex(isTraffic ? requests : []);
  }

  /** Returns null unless the text comes from the response of a request that has been converted. */
  findReference(name: string, text: string, index: number, isSegment = false): Reference | null {
    const source: Source | undefined =
      this.variables.getBinding(text)?.source ?? this.#responses.find(text, name, index, isSegment);
    const operation = source && this.operations.get(source.index);
    if (source === undefined || operation === undefined) return null;
    const isPrivate = source.path.some((key) => typeof key === 'string' && isPrivateKey(key));
    return isPrivate ? null : new Reference(operation, source.path);
  }

  convertParameter(name: string, value: unknown, { index }: ApiRequest): unknown {
    return mapLeaves(name, value, (key, leaf) => this.#convertLeaf(key, leaf, index));
  }

  convertBody(body: unknown, { index, method, path }: ApiRequest): unknown {
    const isLogin = isLoginPath(path);
    return mapLeaves('', body, (name, leaf, siblings) => {
      const value = this.#convertLeaf(name, leaf, index);
      if (typeof value !== 'string' || value === '' || method !== 'post' || siblings === null)
        return value;
      if (!isLogin && isUsuallyUnique(name, siblings) && !isEmail(value))
        this.#createdNames.add(value);
      else if (!isLogin || !this.#createdNames.has(value)) return value;
      return toUniqueText(value);
    });
  }

  convertResponse(response: unknown): unknown {
    return mapLeaves('', response, (name, leaf) => this.redactor.redact(name, leaf));
  }

  #convertLeaf(name: string, value: string | number, index: number): unknown {
    const text = String(value);
    const reference = this.findReference(name, text, index);
    if (reference !== null) return reference;
    // A service would treat every repetition of a recorded key as a retry.
    if (REQUEST_ID_NAME.test(name) && typeof value === 'string') return new UniqueText('request-');
    const bindings = this.variables.listBindings(text);
    if (bindings.length === 0) return this.redactor.redact(name, value);
    const revealed = this.variables.reveal(text);
    if (bindings.some(({ isSecret }) => isSecret)) return new Secret(revealed);
    const [prefix, ...rest] = revealed.split(MARKER) as [string, ...string[]];
    if (rest.length === 0) return this.redactor.redact(name, revealed);
    const suffix = rest.filter((_, at) => at % 2 === 1).join('');
    if (prefix + suffix === '') return guessUnknown(name, bindings[0]!);
    // The text around an unknown value may still be a secret or a real address.
    const example = `${prefix}1${suffix}`;
    const redacted = this.redactor.redact(name, example);
    if (redacted instanceof Secret) return guessValue(name, 'string');
    return redacted === example ? new UniqueText(prefix, suffix) : redacted;
  }
}

/** Makes up a value for a variable that is generated, or that is defined somewhere else. */
function guessUnknown(field: string, { name, isBare }: Binding): unknown {
  if (GENERATED_UUID.test(name)) return SAMPLE_UUID;
  if (/^\$(?:timestamp|random\.?(?:int|integer|float|price))$/i.test(name))
    return isBare === true ? 1 : new UniqueText('');
  const hint = /^\$.*(?:email|password|url)$/i.test(name) || field === '' ? name : field;
  if (isBare !== true) return guessValue(hint, 'string');
  const value = guessValue(hint);
  return typeof value === 'string' || value instanceof UniqueText ? 1 : value;
}

/** Some objects are maps whose keys are tokens or addresses. */
function isPrivateKey(key: string): boolean {
  return isEmail(key) || (isGenerated(key) && key.length >= 20) || key.includes('\ufdd0');
}

/** `siblings` is null in a list, whose items usually select something that exists. */
function mapLeaves(
  name: string,
  value: unknown,
  convert: Convert,
  siblings: readonly string[] | null = [],
): unknown {
  if (typeof value === 'string' || typeof value === 'number') return convert(name, value, siblings);
  if (Array.isArray(value)) return value.map((item) => mapLeaves(name, item, convert, null));
  if (!isMapping(value)) return value;
  const keys = Object.keys(value).filter((key) => !isPrivateKey(key));
  // In `{ password: { new } }` and `{ name: 'password', value }`, the key does not name the secret.
  const label = [value['name'], value['key']].find((one) => typeof one === 'string') ?? '';
  const getName = (key: string): string => {
    if (key === 'value' && isSecretName(label)) return label;
    return isSecretName(name) && !ACCOUNT_NAME.test(key) && !isSecretName(key) ? name : key;
  };
  return Object.fromEntries(
    keys.map((key) => [key, mapLeaves(getName(key), value[key], convert, siblings && keys)]),
  );
}
