// Explains why an operation did not succeed, and what the user can do about it.

import { findMissingTable, isRefusal, listMessages } from './learn/messages.ts';
import { isLogin } from './learn/names.ts';
import type { Attempt } from './learn/sender.ts';
import { findEmptiness } from './learn/solve.ts';
import { listReferences } from './learn/template.ts';

const MAX_QUOTE_LENGTH = 120;
const RATE_VARIABLE = /RATE_?LIMIT|THROTTL|MAX_REQUESTS|REQUESTS_PER/;
const ROLE = /\b(admin\w*|roles?|permissions?)\b/i;
const UPLOAD =
  /multipart|upload|\bfiles?\b|\bimage\b|reading '(path|filename|originalname|buffer|mimetype)'/i;

export interface Situation {
  readonly isLoggedIn: boolean;
  /** The names of the service's environment variables. */
  readonly variables: readonly string[];
}

export function explainFailure(attempt: Attempt, situation: Situation): string {
  const { template, outcome } = attempt;
  const { status, crash, isEndless, mocks, unknownHosts } = outcome;
  const messages = listMessages(outcome);
  const quoted = messages.length === 0 ? '' : ` (${shorten(messages[0]!)})`;
  const table = findMissingTable(messages);
  if (table !== undefined)
    return `The table ${table} does not exist. Add the migration command to \`services\`, with \`job: true\`.`;
  if (crash !== null) return `The service crashed: ${shorten(crash)}`;
  if (isEndless)
    return status === null
      ? 'The response did not arrive, as in a long poll. To test that, send it with a `timeout`.'
      : 'The response is a stream. To read it, see docs/guides/clients.md.';
  if (status === 429) return explainRateLimit(situation);
  if (isLogin(template) && !situation.isLoggedIn && (status ?? 500) < 500)
    return `No user could log in${quoted}. Log in as a user of your seed data in \`setup\`.`;
  const isAboutRole = status === 403 || messages.some((text) => ROLE.test(text));
  if (isRefusal(outcome) && isAboutRole && situation.isLoggedIn)
    return `It needs a role that the user lacks. Log in as such a user in \`setup\`.`;
  if (isRefusal(outcome))
    return situation.isLoggedIn
      ? `The service refused the login's credentials${quoted}. Send those that it needs.`
      : `It needs credentials${quoted}. Log in as an existing user in \`setup\`.`;
  if (findEmptiness(attempt) === 'update' && outcome.isAccepted)
    return 'Only an empty update was accepted. Add the request with the fields to change.';
  if (unknownHosts.length > 0)
    return `The service calls ${unknownHosts[0]!}, which is not simulated. Add a mock, and list it in \`hosts\`.`;
  if (mocks.length > 0)
    return `It failed after a call to the mock ${mocks.at(-1)!}${quoted}. Give the mock the response that the service expects.`;
  const lacksItem = template.route.includes('{') && listReferences(template).length === 0;
  if (status === 404 && !template.route.includes('{') && template.method === 'get')
    return `The service has nothing at this path${quoted}.`;
  if (findEmptiness(attempt) === 'item' || status === 404 || (lacksItem && status !== 500))
    return `No item was found for it${quoted}. Create one in \`setup\`, and pass its id.`;
  if (UPLOAD.test(messages[0] ?? '') && template.method !== 'get')
    return `It seems to need a file${quoted}. Send a FormData body with \`fetch\`.`;
  return (status ?? 500) >= 500
    ? `The service failed${quoted}. Check its \`env\`, or add the request with valid values.`
    : `The request was refused${quoted}. Add it to \`client\` with valid values.`;
}

export function explainRateLimit({ variables }: Situation): string {
  const names = variables.filter((name) => RATE_VARIABLE.test(name));
  const limit = names.find((name) => !/WINDOW|TTL|DURATION|INTERVAL|_MS$/.test(name)) ?? names[0];
  return limit === undefined
    ? 'A rate limit refused it. Raise the limit for tests, or wait longer between requests.'
    : `A rate limit refused it. Raise ${limit} under the service's \`env\`.`;
}

function shorten(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH - 3)}...` : line;
}
