import { getOrCreate } from '../../../../../util/index.ts';
import { splitWords } from '../samples/formats.ts';
import { toSingular } from '../samples/guess-value.ts';
import type { Source } from './recording.ts';
import {
  listLeaves,
  listResponseValues,
  toResponseValues,
  type ResponseValues,
} from './response-values.ts';
import { isIdName, isOpaque, isSecretName } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';

interface Candidate extends Source {
  readonly key: string;
  /** The words that say what the value identifies. */
  readonly words: readonly string[];
  /** Whether its name says that it identifies something. */
  readonly isKey: boolean;
  readonly isCreated: boolean;
}

interface Field {
  readonly isId: boolean;
  readonly isHandle: boolean;
  readonly words: readonly string[];
}

const HANDLE_NAME = /^(?:user_?name|handle|code|key|cursor|next_?cursor)$/i;
/** Small numbers identify a row of every table, so an equal value alone proves nothing. */
const MIN_DISTINCT_LENGTH = 4;
const MAX_CANDIDATES = 50;
const MAX_VALUE_LENGTH = 16_384;

/** Finds the response that a value of a later request was taken from. */
export class ResponseIndex {
  readonly #candidates = new Map<string, Candidate[]>();

  constructor(requests: readonly ApiRequest[]) {
    const sent = new Set<string>();
    for (const request of requests) {
      const { index, method, body } = request;
      if (typeof body === 'object')
        for (const [, text] of listLeaves(body?.value)) if (isDistinct(text)) sent.add(text);
      const resource = request.path.split('/').findLast((part) => /^[a-z_-]+$/i.test(part)) ?? '';
      const fields = new Map<string, Field>();
      for (const { part, path, text } of listResponseValues(getRecordedValues(request))) {
        if (text.length > MAX_VALUE_LENGTH) continue;
        const isSegment = part === 'location' && path[0] === 'path';
        // A segment without a digit is usually a route.
        if (isSegment && !/\d/.test(text)) continue;
        const keys = isSegment ? [] : path.filter((key) => typeof key === 'string');
        const key = keys.at(-1) ?? 'id';
        const field = getOrCreate(fields, `${keys.at(-2) ?? ''}/${key}`, () =>
          describeField(key, keys.at(-2) ?? '', resource),
        );
        // A response that repeats a password or a name is not where that value came from.
        if (!field.isId && (sent.has(text) || !isDistinct(text))) continue;
        const [words, isKey] = [field.words, field.isId || field.isHandle];
        const candidates = getOrCreate(this.#candidates, text, () => []);
        if (candidates.length < MAX_CANDIDATES)
          candidates.push({ index, part, path, key, words, isKey, isCreated: method === 'post' });
      }
    }
  }

  /**
   * @param name The field, or the path segment before the value.
   * @param before The index of the request that has the value.
   */
  find(text: string, name: string, before: number, isSegment: boolean): Source | undefined {
    const words = listWords(name);
    const isRelated = (one: Candidate): boolean => one.words.some((word) => words.includes(word));
    const isNamed = isSegment || isIdName(name) || isSecretName(name) || HANDLE_NAME.test(name);
    const isPlausible = (one: Candidate): boolean =>
      isOpaque(text) ||
      (one.part === 'html' && one.key === name) ||
      (one.isKey &&
        ((isNamed && (isDistinct(text) || (words.length === 0 && !isSegment))) ||
          (isRelated(one) && (isNamed || isIdName(one.key)))));
    const score = (one: Candidate): number => 2 * Number(isRelated(one)) + Number(one.isCreated);
    return this.#candidates
      .get(text)
      ?.filter((one) => one.index < before && isPlausible(one))
      .sort((one, other) => score(other) - score(one))[0];
  }
}

function describeField(key: string, parent: string, resource: string): Field {
  return {
    isId: isIdName(key),
    isHandle: isSecretName(key) || HANDLE_NAME.test(key),
    words: [key, parent, resource].map(listWords).find((words) => words.length > 0) ?? [],
  };
}

function isDistinct(text: string): boolean {
  return text.length >= MIN_DISTINCT_LENGTH;
}

/** Lists the singular nouns of a name, without those that fit any resource. */
function listWords(name: string): string[] {
  return splitWords(name)
    .map(toSingular)
    .filter((word) => !/^(?:|id|uuid|guid|slug|data|result|row|record)$/.test(word));
}

export function getRecordedValues(request: ApiRequest): ResponseValues {
  return toResponseValues(request.response ?? request.responseText, request.responseHeaders ?? []);
}
