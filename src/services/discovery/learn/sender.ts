import { format } from 'node:util';

import { LargeInteger, RecordedValue, Reference, UniqueText } from '../../project/index.ts';
import { NO_OUTCOME, type Outcome, type SentRequest, type Session } from '../sessions/session.ts';
import { interpretResponse } from '../graphql/responses.ts';
import { findGivenSession, type GivenSession } from './given.ts';
import {
  formatOperation,
  Fresh,
  getAt,
  getOperationName,
  mapLeaves,
  Given,
  mapTemplate,
  Prefixed,
  toHttp,
  Variable,
  type Key,
  type Template,
} from './template.ts';

export const MAX_REQUESTS = 1_500;
/** The simulated time that discovery may spend waiting for rate limits to expire. */
const MAX_WAIT_MS = 5 * 60_000;
const DEFAULT_RETRY_MS = 60_000;
/** Unique values have at least three digits, so that they have the length of their schema. */
const FIRST_NUMBER = 100;

/** A successful request whose response later requests refer to. */
export interface Source {
  readonly template: Template;
  readonly outcome: Outcome;
  /** The path of the created item in the response, if that is not the whole body. */
  readonly item?: readonly Key[];
  /** The sources that must exist first, apart from those that the template refers to. */
  readonly after: readonly string[];
  /** The writes that must come directly before it. */
  readonly prelude?: readonly Template[];
}

/** The headers and cookies of the logged-in user. */
export interface Credentials {
  readonly headers: Readonly<Record<string, unknown>>;
  /** The source whose cookies are sent. */
  readonly cookiesFrom: string | null;
}

export const ANONYMOUS: Credentials = { headers: {}, cookiesFrom: null };

export interface Attempt {
  readonly template: Template;
  /** The template with its computed values. */
  readonly values: Template;
  /** The number in its unique values. */
  readonly number: number;
  readonly outcome: Outcome;
}

/** Computes the values of templates and sends them, within the budget of a discovery. */
export class Sender {
  /** By the name that a {@link Reference} uses. */
  readonly sources = new Map<string, Source>();
  readonly variables: Readonly<Record<string, string>>;
  /** The result of the user's `setup`. */
  readonly data: unknown;
  /** A request sends these three, and a later one replaces a header or cookie of an earlier one. */
  given: GivenSession | null;
  visit = ANONYMOUS;
  credentials = ANONYMOUS;
  sentCount = 0;
  onSend: ((operation: string) => void) | undefined;
  readonly #session: Session;
  #waitedMs = 0;

  constructor(session: Session, variables: Sender['variables'], data: unknown) {
    this.#session = session;
    this.variables = variables;
    this.data = data;
    this.given = findGivenSession(data);
  }

  get isExhausted(): boolean {
    return this.sentCount >= MAX_REQUESTS;
  }

  /** @param own Sources that replace the shared ones in this request. */
  async send(template: Template, own: ReadonlyMap<string, Source> = new Map()): Promise<Attempt> {
    const headers = { ...this.given?.headers, ...this.visit.headers, ...this.credentials.headers };
    const number = FIRST_NUMBER + this.sentCount;
    const values = mapTemplate(
      { ...template, header: { ...headers, ...template.header } },
      (leaf) => this.#compute(leaf, number, own),
    );
    if (this.isExhausted) return { template, values, number, outcome: NO_OUTCOME };
    this.sentCount += 1;
    const cookies = {
      ...this.given?.cookies,
      ...this.#readCookies(this.visit),
      ...this.#readCookies(this.credentials),
    };
    this.onSend?.(getOperationName(template));
    const response = await this.#session.send(toRequest(toHttp(values), cookies));
    const outcome = template.rpc === undefined ? response : interpretResponse(response);
    const waitMs = Number(outcome.headers['retry-after']) * 1_000 || DEFAULT_RETRY_MS;
    if (outcome.status !== 429 || this.#waitedMs + waitMs > MAX_WAIT_MS)
      return { template, values, number, outcome };
    this.#waitedMs += waitMs;
    await this.#session.wait(waitMs);
    return this.send(template, own);
  }

  read(value: Reference | Given, own?: ReadonlyMap<string, Source>): unknown {
    if (value instanceof Given) return getAt(this.data, value.path);
    const { operation, path } = value;
    return getAt((own?.get(operation) ?? this.sources.get(operation))?.outcome.body, path);
  }

  #readCookies({ cookiesFrom }: Credentials): Outcome['cookies'] {
    return cookiesFrom === null ? {} : this.sources.get(cookiesFrom)!.outcome.cookies;
  }

  #compute(leaf: unknown, number: number, own: ReadonlyMap<string, Source>): unknown {
    if (leaf instanceof UniqueText) return `${leaf.prefix}${number}${leaf.suffix}`;
    if (leaf instanceof RecordedValue) return getAt(this.data, ['recorded', leaf.key]);
    if (leaf instanceof Reference || leaf instanceof Given) return this.read(leaf, own);
    if (leaf instanceof Variable) return this.variables[leaf.name];
    if (leaf instanceof Prefixed)
      return leaf.prefix + toText(this.#compute(leaf.value, number, own));
    if (!(leaf instanceof Fresh)) return leaf;
    return leaf.kind === 'number'
      ? number
      : `00000000-0000-4000-8000-${String(number).padStart(12, '0')}`;
  }
}

export function toText(value: unknown): string {
  if (Array.isArray(value)) return value.map(toText).join(',');
  const text = typeof value === 'object' ? JSON.stringify(value) : format('%s', value);
  // `encodeURIComponent` throws for half of a surrogate pair.
  return Buffer.from(text).toString();
}

export function toRequest(values: Template, cookies: SentRequest['cookies']): SentRequest {
  const { service, method, route, path, query, header, body } = values;
  const toPairs = (fields: object): [string, string][] =>
    Object.entries(fields).map(([name, value]) => [name, toText(value)]);
  const filled = route.replaceAll(/\{([^}]*)\}/g, (_, name: string) =>
    encodeURIComponent(toText(path[name])),
  );
  const search = String(new URLSearchParams(toPairs(query)));
  // The client refuses other headers, and would end the run.
  const headers = toPairs(header).filter(
    ([name, value]) => /^[\w-]+$/.test(name) && /^[\x20-\x7e]*$/.test(value),
  );
  return {
    operation: formatOperation(method, route),
    service,
    method,
    url: search === '' ? filled : `${filled}?${search}`,
    headers: Object.fromEntries(headers),
    cookies,
    body: mapLeaves(body, (leaf) => (leaf instanceof LargeInteger ? BigInt(leaf.digits) : leaf)),
  };
}
