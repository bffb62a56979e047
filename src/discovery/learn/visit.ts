// Some services refuse even a login without a cookie and a token from an earlier response.

import { Reference } from '../../project/index.ts';
import type { Endpoint } from '../endpoints.ts';
import { affectsSession } from './names.ts';
import { ANONYMOUS, type Attempt, type Sender } from './sender.ts';
import { listFields, type Key } from './template.ts';

const MAX_PAGES = 30;
const MAX_TRIES = 12;
const MIN_TOKEN_LENGTH = 8;

/**
 * Tries each text of each read that sets a cookie in each header that the refusing handler read.
 * Sets `sender.visit` and returns true if that changes the response.
 */
export async function findVisit(
  sender: Sender,
  endpoints: readonly Endpoint[],
  refused: Attempt,
): Promise<boolean> {
  const names = refused.outcome.reads.flatMap(({ place, path: [name] }) =>
    place === 'header' && name !== 'cookie' ? [String(name)] : [],
  );
  const pages = endpoints.filter(
    ({ template }) =>
      template.method === 'get' && !template.route.includes('{') && !affectsSession(template),
  );
  let tries = 0;
  for (const { name: page, template } of names.length === 0 ? [] : pages.slice(0, MAX_PAGES)) {
    sender.visit = ANONYMOUS;
    const { outcome } = await sender.send(template);
    if (!outcome.isAccepted || Object.keys(outcome.cookies).length === 0) continue;
    const source = `${page} (first visit)`;
    sender.sources.set(source, { template, outcome, after: [] });
    for (const path of listTokenPaths(outcome.body))
      for (const name of names) {
        if ((tries += 1) > MAX_TRIES) break;
        sender.visit = { headers: { [name]: new Reference(source, path) }, cookiesFrom: source };
        if ((await sender.send(refused.template)).outcome.status !== refused.outcome.status)
          return true;
      }
    sender.sources.delete(source);
  }
  sender.visit = ANONYMOUS;
  return false;
}

function listTokenPaths(body: unknown): Key[][] {
  return listFields({ body })
    .filter(({ value }) => typeof value === 'string' && value.length >= MIN_TOKEN_LENGTH)
    .map(({ address }) => address.slice(1));
}
