// Finds the ids and tokens that a client took from earlier responses, by their values.

import { readJson, readText } from '../wire/index.ts';
import type { Call, Exchange } from '../../sim/index.ts';
import { editRequest, type ParsedRequest } from './request-text.ts';

const WORD = /[\w.~%+-]+/g;
/** A word with the one before it: `orders/7`, `token=abc`, `"orderId":7`. */
const VALUE = /(?<=(?<context>[\w-]*[^\w.~%+-]{1,4}))[\w.~%+-]+/g;
/** @guess Chooses the small numbers in a body that may be ids. */
const ID_FIELD = /ids?"/i;
const MAX_VALUES = 2_000;

/** The words of a response, by their place in it. */
export type ResponseValues = ReadonlyMap<string, string>;

/** A value in a request that came from the response to an earlier one. */
export interface Link {
  /** The text before the value in the request. */
  readonly context: string;
  readonly value: string;
  readonly source: Call;
  /** The key of the value in the {@link ResponseValues} of the source. */
  readonly place: string;
}

export function listResponseValues({ response }: Exchange): ResponseValues {
  const values = new Map<string, string>();
  const visit = (value: unknown, place: string): void => {
    if (values.size >= MAX_VALUES) return;
    if (typeof value === 'object' && value !== null)
      for (const [key, item] of Object.entries(value)) visit(item, `${place}/${key}`);
    else
      for (const [index, word] of (String(value).match(WORD) ?? []).slice(0, MAX_VALUES).entries())
        values.set(`${place} ${index}`, word);
  };
  if (response === undefined) return values;
  visit(readJson(response) ?? readText(response), 'body');
  for (const name of ['location', 'set-cookie']) visit(response.headers[name] ?? '', name);
  return values;
}

/** An unrelated value is unlikely to equal it. */
const isDistinctive = (value: string): boolean => value.length >= (/\d/.test(value) ? 8 : 16);

function listRequestValues({ path, head, body }: ParsedRequest): Pick<Link, 'context' | 'value'>[] {
  const list = (text: string, mayBeId: (context: string) => boolean) =>
    [...text.matchAll(VALUE)]
      .map(({ 0: value, groups }) => ({ context: groups!['context']!, value }))
      .filter(
        ({ context, value }) => isDistinctive(value) || (/\d/.test(value) && mayBeId(context)),
      )
      .slice(0, MAX_VALUES);
  return [
    ...list(path, () => true),
    ...list(head.slice(head.indexOf('\r\n')), () => false),
    ...list(body, (context) => ID_FIELD.test(context)),
  ];
}

interface Request extends ParsedRequest {
  readonly call: Call;
  readonly isWrite: boolean;
}

/** Returns the links of each request. They must be in the order in which they were sent. */
export function findLinks(requests: readonly Request[]): Link[][] {
  /** The responses that contain each word, in order. */
  const sources = new Map<string, { readonly request: Request; readonly place: string }[]>();
  for (const request of requests)
    for (const [place, word] of request.call.http === null
      ? []
      : listResponseValues(request.call.http)) {
      const known = sources.get(word) ?? [];
      if (known.at(-1)?.request !== request) known.push({ request, place });
      sources.set(word, known);
    }
  const firstUses = new Map<string, { readonly client: number; link: Link | null }>();
  const uses = requests.map((request) =>
    listRequestValues(request).map(({ context, value }) => {
      const { from, sent } = request.call;
      const key = isDistinctive(value) ? value : context + value;
      if (!firstUses.has(key)) {
        const earlier = (sources.get(value) ?? []).filter(
          ({ request: { call } }) => (call.received?.event ?? Infinity) <= sent.event,
        );
        // A small number is in many responses, and most likely names what the client has just created.
        const found = isDistinctive(value)
          ? earlier[0]
          : earlier.findLast(({ request: one }) => one.isWrite && one.call.from === from);
        const link = found && { context, value, source: found.request.call, place: found.place };
        firstUses.set(key, { client: from, link: link ?? null });
      }
      const use = firstUses.get(key)!;
      if (use.client !== from && !isDistinctive(value)) use.link = null;
      return { context, use };
    }),
  );
  return uses.map((own) =>
    own.flatMap(({ context, use: { link } }) => (link === null ? [] : { ...link, context })),
  );
}

/** Puts the values of a new response in place of those from the recorded one. */
export function followLinks(
  bytes: Buffer,
  links: readonly Link[],
  source: Call,
  values: ResponseValues,
): Buffer {
  const own = links.filter((link) => link.source === source);
  if (own.length === 0) return bytes;
  return editRequest(bytes, (text) =>
    text.replaceAll(VALUE, (value: string, context: string) => {
      const link = own.find((one) => one.value === value && one.context === context);
      return (link && values.get(link.place)) ?? value;
    }),
  );
}
