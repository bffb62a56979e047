import { isMapping } from '../../../../../util/index.ts';
import { LargeInteger, Reference, UniqueText } from '../placeholders.ts';
import { SAMPLE_UUID } from '../samples/formats.ts';
import { guessValue } from '../samples/guess-value.ts';
import { isLoginPath, isUsuallyUnique, toUniqueText } from '../unique-fields.ts';
import { REQUEST_ID_NAME, type RecordedSession } from './recorded-session.ts';
import type { Source } from './recording.ts';
import { ACCOUNT_NAME, Hidden, isEmail, Redactor } from './redactor.ts';
import { isGenerated, isSecretName, isSecretValue } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import { MARKER, type Binding, type Variables } from './variables.ts';

const GENERATED_UUID = /^\$.*(?:guid|uuid)$/i;

type Convert = (
  name: string,
  value: string | number,
  siblings: readonly string[] | null,
) => unknown;

/** A replay may show more of these than the file does. */
export interface SessionFacts {
  /** The indexes of the logins and registrations. */
  readonly signIns: ReadonlySet<number>;
  /** Texts that the service issues, although no recorded response has them. */
  readonly issued: ReadonlySet<string>;
}

/** Turns the recorded values into literals and placeholders. */
export class ValueConverter {
  /** The operation of each request that has been converted, by its index. */
  readonly operations = new Map<number, string>();
  readonly variables: Variables;
  readonly redactor: Redactor;
  readonly #session: RecordedSession;
  readonly #signIns: ReadonlySet<number>;
  readonly #issued: ReadonlySet<string>;
  readonly #suspect: number | undefined;
  /** Names that a request has created, which a later login must repeat. */
  readonly #createdNames = new Set<string>();

  constructor(session: RecordedSession, { signIns, issued }: SessionFacts) {
    this.variables = session.variables;
    this.redactor = new Redactor(session.requests, session.variables);
    this.#session = session;
    this.#signIns = signIns;
    this.#suspect = signIns.size === 0 ? session.findSuspectedLogin() : undefined;
    this.#issued = issued;
  }

  /** Returns null unless the source is the JSON body of a request that has been converted. */
  toReference(source: Source | undefined): Reference | null {
    const operation = source && this.operations.get(source.index);
    if (source === undefined || operation === undefined || (source.part ?? 'body') !== 'body')
      return null;
    const isPrivate = source.path.some((key) => typeof key === 'string' && isPrivateKey(key));
    return isPrivate ? null : new Reference(operation, source.path);
  }

  /** Returns the placeholder of a text that comes from an earlier response, and its name there. */
  findOrigin(
    name: string,
    text: string,
    request: ApiRequest,
    isSegment = false,
  ): { readonly name: string; readonly value: Reference | Hidden } | null {
    const source = this.#session.findSource(name, text, request, isSegment);
    if (source === undefined)
      return this.#issued.has(text) ? { name: 'id', value: new Hidden(name, text) } : null;
    const { index, part, path } = source;
    // The clients share one session, so they cannot ask for its values again.
    const isOfSession = this.#signIns.has(index) || this.#session.headerSources.has(index);
    const isReplayed = index <= this.#session.end;
    const reference = this.toReference(source);
    const isHidden = isReplayed && (isOfSession || reference === null || isSecretName(name));
    const value = isHidden ? new Hidden(name, text) : reference;
    const key = part === 'location' ? undefined : path.at(-1);
    return value && { name: typeof key === 'string' && !isPrivateKey(key) ? key : 'id', value };
  }

  convertParameter(name: string, value: unknown, request: ApiRequest): unknown {
    return mapLeaves(name, value, (key, leaf) => this.#convertLeaf(key, leaf, request));
  }

  convertBody(body: unknown, request: ApiRequest): unknown {
    const { index, method, path } = request;
    const isLogin = isLoginPath(path);
    const hasPassword = this.#signIns.has(index) || index === this.#suspect;
    return mapLeaves('', body, (name, leaf, siblings) => {
      const value = this.#convertLeaf(name, leaf, request);
      const isCopy =
        typeof value === 'string' || (value instanceof UniqueText && !value.suffix.includes('@'));
      if (hasPassword && isCopy && isSecretInput(name, this.variables.reveal(String(leaf))))
        return new Hidden(name, leaf);
      if (typeof value !== 'string' || value === '' || method !== 'post' || siblings === null)
        return value;
      if (!isLogin && isUsuallyUnique(name, siblings) && !isEmail(value))
        this.#createdNames.add(value);
      else if (!isLogin || !this.#createdNames.has(value)) return value;
      return toUniqueText(value);
    });
  }

  convertResponse(response: unknown): unknown {
    return mapLeaves('', response, (name, leaf) => {
      const value = this.redactor.redact(name, leaf);
      return value instanceof Hidden ? guessValue(name, 'string') : value;
    });
  }

  #convertLeaf(name: string, value: string | number, request: ApiRequest): unknown {
    const text = String(value);
    const origin = this.findOrigin(name, text, request);
    if (origin !== null)
      return origin.value instanceof Hidden ? new Hidden(name, value) : origin.value;
    // A service would treat every repetition of a recorded key as a retry.
    if (REQUEST_ID_NAME.test(name) && typeof value === 'string') return new UniqueText('request-');
    const bindings = this.variables.listBindings(text);
    if (bindings.length === 0) return this.redactor.redact(name, value);
    const revealed = this.variables.reveal(text);
    if (bindings.some(({ isSecret }) => isSecret)) return new Hidden(name, text);
    if (bindings[0]!.isBare === true && /^-?\d+$/.test(revealed))
      return isSecretValue(name, revealed) ? new Hidden(name, text) : new LargeInteger(revealed);
    const [prefix, ...rest] = revealed.split(MARKER) as [string, ...string[]];
    if (rest.length === 0) return this.redactor.redact(name, revealed);
    const suffix = rest.filter((_, at) => at % 2 === 1).join('');
    if (prefix + suffix === '') return guessUnknown(name, bindings[0]!);
    // The text around an unknown value may still be a secret or a real address.
    const example = `${prefix}1${suffix}`;
    const redacted = this.redactor.redact(name, example);
    if (redacted instanceof Hidden) return new Hidden(name, text);
    return redacted === example ? new UniqueText(prefix, suffix) : redacted;
  }
}

/** In a login or a registration, only the user's name and a GraphQL document without texts are public. */
function isSecretInput(name: string, text: string): boolean {
  const isDocument = /^(?:query|operationName)$/.test(name) && !text.includes('"');
  return text !== '' && !isEmail(text) && !ACCOUNT_NAME.test(name) && !isDocument;
}

/** Makes up a value for a variable that is generated, or that is defined somewhere else. */
export function guessUnknown(field: string, { name, isBare }: Binding): unknown {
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
  const keys = Object.keys(value);
  if (keys.some(isPrivateKey)) return new Hidden(name, value);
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
