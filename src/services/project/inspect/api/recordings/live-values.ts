// Replaces the values of recorded requests with those that the live responses have in their place.

import { isMapping, visible } from '../../../../../util/index.ts';
import { UniqueText } from '../placeholders.ts';
import { splitWords } from '../samples/formats.ts';
import { REQUEST_ID_NAME, type RecordedSession } from './recorded-session.ts';
import type { Source } from './recording.ts';
import { getRecordedValues } from './response-index.ts';
import {
  listLeaves,
  listResponseValues,
  readSource,
  type ResponseValue,
  type ResponseValues,
} from './response-values.ts';
import { isOpaque, isToken } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import { guessUnknown } from './value-converter.ts';
import { MARKER, type Binding } from './variables.ts';

const MAX_ALTERNATIVES = 3;
/** The text before a value in a page that is enough to find its place again. */
const BOUNDARY_LENGTH = 16;

interface Exchange {
  readonly request: ApiRequest;
  readonly live: ResponseValues;
}

export class LiveValues {
  /** Describes each value that has no live counterpart. */
  readonly problems = new Set<string>();
  /** Describes each token whose origin the recording does not show. */
  readonly uncorrelated = new Set<string>();
  /** The live values of the texts whose origin no field of a recorded response shows. */
  readonly matches = new Map<string, string>();
  /** The other candidates for those matches, until a request succeeds with them. */
  readonly #alternatives = new Map<string, string[]>();
  readonly #session: RecordedSession;
  readonly #exchanges = new Map<number, Exchange>();
  readonly #describe: (request: ApiRequest) => string;

  constructor(session: RecordedSession, describe: (request: ApiRequest) => string) {
    this.#session = session;
    this.#describe = describe;
  }

  add(request: ApiRequest, live: ResponseValues): void {
    this.#exchanges.set(request.index, { request, live });
    this.#alternatives.clear();
  }

  /** Replaces the matches of a refused request with their next candidates, if there are any. */
  tryAlternatives(): boolean {
    const open = [...this.#alternatives].filter(([, others]) => others.length > 0);
    for (const [text, others] of open) this.matches.set(text, others.shift()!);
    return open.length > 0;
  }

  /** Whether a text has a variable that is undefined, or that no response has set yet. */
  isPending(text: string): boolean {
    return this.#session.variables
      .listBindings(text)
      .some(({ name, text: known, source }) =>
        source === undefined
          ? known === undefined && !name.startsWith('$')
          : !this.#exchanges.has(source.index),
      );
  }

  /** Lists the tokens in the responses to writes, the latest first, with the index of each write. */
  listTokens(): (readonly [token: string, index: number])[] {
    return [...this.#exchanges]
      .reverse()
      .filter(([, { request }]) => request.method !== 'get')
      .flatMap(([index, { live }]) =>
        listLeaves(live.body).map(([, text]) => [text, index] as const),
      )
      .filter(([text]) => isToken(text));
  }

  resolve(name: string, value: unknown, request: ApiRequest, isSegment = false): unknown {
    if (Array.isArray(value)) return value.map((item) => this.resolve(name, item, request));
    if (isMapping(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, item]) => [
          this.resolveText(name, key, request),
          this.resolve(key, item, request),
        ]),
      );
    if (typeof value !== 'string' && typeof value !== 'number') return value;
    const text = String(value);
    const { variables } = this.#session;
    const binding = variables.getBinding(text);
    if (binding?.isBare === true) return this.#resolveBinding(name, binding, request);
    if (text.includes('\ufdd0'))
      return text.replace(MARKER, (marker) =>
        String(this.#resolveBinding(name, variables.getBinding(marker)!, request)),
      );
    const source = this.#session.findSource(name, text, request, isSegment);
    const live =
      source === undefined ? this.#match(name, text, request) : this.#read(source, name, request);
    if (live === undefined) return value;
    return typeof value === 'number' ? Number(live) : String(live);
  }

  resolveText(name: string, text: string, request: ApiRequest, isSegment = false): string {
    return String(this.resolve(name, text, request, isSegment));
  }

  #resolveBinding(name: string, binding: Binding, request: ApiRequest): unknown {
    const { text, source, isBare } = binding;
    if (text !== undefined) return isBare === true && /^-?\d+$/.test(text) ? BigInt(text) : text;
    const live = source && this.#read(source, name, request);
    if (live !== undefined) return live;
    if (source === undefined && !binding.name.startsWith('$'))
      this.#report(
        request,
        `uses the variable ${binding.name}, which has no value, so a sample was sent`,
      );
    const guess = guessUnknown(name, binding);
    return guess instanceof UniqueText ? `${guess.prefix}1${guess.suffix}` : guess;
  }

  #read(source: Source, name: string, request: ApiRequest): string | number | undefined {
    const exchange = this.#exchanges.get(source.index);
    const value = exchange && readSource(exchange.live, source);
    if (typeof value === 'string' || typeof value === 'number') return value;
    const origin =
      exchange === undefined ? 'a request that was not sent' : this.#describe(exchange.request);
    this.#report(request, `takes ${name} from ${origin}, whose response does not have it`);
    return undefined;
  }

  /** Finds the live value of a text that no field of a recorded response has. */
  #match(name: string, text: string, request: ApiRequest): string | undefined {
    const earlier = [...this.#exchanges.values()]
      .filter((one) => one.request.index < request.index)
      .reverse();
    const isIssued = isToken(text) && !REQUEST_ID_NAME.test(name);
    const known = isIssued ? this.matches.get(text) : undefined;
    if (known !== undefined) return known;
    const isSearched = isIssued && this.#session.recording.isTraffic;
    const [match, ...others] = new Set([
      ...earlier.flatMap((one) => findHiddenField(name, one) ?? []).slice(0, 1),
      ...(isSearched
        ? [findInText(text, earlier) ?? [], findSimilar(name, text, earlier)].flat()
        : []),
    ]);
    if (match !== undefined) {
      this.matches.set(text, match);
      this.#alternatives.set(text, others.slice(0, MAX_ALTERNATIVES));
    }
    if (isSearched)
      this.uncorrelated.add(
        `${this.#describe(request)} has a value in ${visible(name)} that no recorded response has, so ${match === undefined ? 'it was sent unchanged' : 'a similar live value was sent'}`,
      );
    return match;
  }

  #report(request: ApiRequest, problem: string): void {
    this.problems.add(`${this.#describe(request)} ${visible(problem)}`);
  }
}

function lacksBody({ response, responseText = '' }: ApiRequest): boolean {
  return response === undefined && responseText === '';
}

/** A browser submits the hidden fields of a page, whether or not the recording has that page. */
function findHiddenField(name: string, { request, live }: Exchange): string | undefined {
  const value = readSource(live, { index: request.index, part: 'html', path: [name] });
  return lacksBody(request) && typeof value === 'string' && isOpaque(value) ? value : undefined;
}

/** Finds a token that a page has in a script or an attribute, by the text around it. */
function findInText(text: string, earlier: readonly Exchange[]): string | undefined {
  for (const { request, live } of earlier) {
    const page = request.responseText ?? '';
    const at = page.indexOf(text);
    if (at < 1 || typeof live.body !== 'string') continue;
    const after = live.body.split(page.slice(Math.max(at - BOUNDARY_LENGTH, 0), at))[1];
    if (after !== undefined) return after.split(page[at + text.length] ?? '\n')[0];
  }
  return undefined;
}

/** Lists the tokens of the same length among the bodies and cookies that the recording leaves out. */
function findSimilar(name: string, text: string, earlier: readonly Exchange[]): string[] {
  const words = splitWords(name);
  const candidates = earlier.flatMap(({ request, live }) => {
    const recorded = getRecordedValues(request);
    const isLeftOut = ({ part, path }: ResponseValue): boolean =>
      part === 'cookie'
        ? !Object.hasOwn(recorded.cookie, path[0]!)
        : part !== 'header' && lacksBody(request);
    return listResponseValues(live).filter(
      (one) => one.text.length === text.length && isToken(one.text) && isLeftOut(one),
    );
  });
  const score = ({ path }: ResponseValue): number =>
    splitWords(path.join(' ')).filter((word) => words.includes(word)).length;
  return candidates.sort((one, other) => score(other) - score(one)).map((one) => one.text);
}
