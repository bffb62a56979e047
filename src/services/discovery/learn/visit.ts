// Some services refuse even a login without a cookie and a token from an earlier response.

import { Reference } from '../../project/index.ts';
import type { Endpoint } from '../endpoints.ts';
import { affectsSession } from './names.ts';
import { ANONYMOUS, type Attempt, type Sender } from './sender.ts';
import { listFields, type Key } from './template.ts';

const MAX_PAGES = 30;
const MAX_TRIED_PAGES = 3;
const MAX_TOKENS = 3;
const MIN_TOKEN_LENGTH = 8;

/** Looks for a read whose response gets a request past its refusal. Sets `sender.visit` if it finds one. */
export async function findVisit(
  sender: Sender,
  endpoints: readonly Endpoint[],
  refused: Attempt,
): Promise<boolean> {
  const pages = endpoints.filter(
    ({ template }) =>
      template.method === 'get' && !template.route.includes('{') && !affectsSession(template),
  );
  let left = MAX_TRIED_PAGES;
  for (const { name, template } of pages.slice(0, MAX_PAGES)) {
    const { outcome } = await sender.send(template);
    const paths = listTokenPaths(outcome.body).slice(0, MAX_TOKENS);
    if (Object.keys(outcome.cookies).length === 0 || paths.length === 0) continue;
    const source = `${name} (first visit)`;
    sender.sources.set(source, { template, outcome, after: [] });
    if (await tryTokens(sender, refused, source, paths)) return true;
    sender.visit = ANONYMOUS;
    sender.sources.delete(source);
    if ((left -= 1) === 0) break;
  }
  return false;
}

/** Tries each text in each header that the service reads once it has the cookie. */
async function tryTokens(
  sender: Sender,
  refused: Attempt,
  source: string,
  paths: readonly Key[][],
): Promise<boolean> {
  sender.visit = { headers: {}, cookiesFrom: source };
  const { reads } = (await sender.send(refused.template)).outcome;
  for (const { place, path } of reads.filter(({ path: [name] }) => name !== 'cookie'))
    for (const token of place === 'header' ? paths : []) {
      sender.visit = { headers: { [path[0]!]: new Reference(source, token) }, cookiesFrom: source };
      const { outcome } = await sender.send(refused.template);
      if (outcome.status !== refused.outcome.status) return true;
    }
  return false;
}

function listTokenPaths(body: unknown): Key[][] {
  return listFields({ body })
    .filter(({ value }) => typeof value === 'string' && value.length >= MIN_TOKEN_LENGTH)
    .map(({ address }) => address.slice(1));
}
