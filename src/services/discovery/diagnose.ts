// Explains why an operation did not succeed, and what the user can do about it.

import { mapValues } from '../../util/index.ts';
import { listInventedIds } from './learn/links.ts';
import { findMissingTable, isRefusal, listMessages } from './learn/messages.ts';
import { isLogin } from './learn/names.ts';
import { toRequest, type Attempt } from './learn/sender.ts';
import { failsOnInventedId, findEmptiness } from './learn/solve.ts';
import { getAt, Given, isPlainObject, listReferences, toHttp, Variable } from './learn/template.ts';

const MAX_QUOTE_LENGTH = 120;
const MAX_EVIDENCE_LENGTH = 400;
const MAX_EVIDENCE_LINES = 4;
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
    return `No user could log in${quoted}.`;
  // The text of a redirect only repeats its target, such as /admin/login.
  const isRedirect = outcome.headers['location'] !== undefined;
  const isAboutRole = status === 403 || (!isRedirect && messages.some((text) => ROLE.test(text)));
  if (isRefusal(outcome) && isAboutRole && situation.isLoggedIn)
    return `It needs a role that the user lacks. Log in as such a user in \`setup\`.`;
  if (isRefusal(outcome))
    return situation.isLoggedIn
      ? `The service refused the login's credentials${quoted}. Send those that it needs.`
      : `It needs credentials${quoted}. Return them from \`setup\` as \`auth\`.`;
  if (findEmptiness(attempt) === 'update' && outcome.isAccepted)
    return 'Only an empty update was accepted. Add the request with the fields to change.';
  if (unknownHosts.length > 0)
    return `The service calls ${unknownHosts[0]!}, which is not simulated. Add a mock, and list it in \`hosts\`.`;
  if (mocks.length > 0)
    return `It failed after a call to the mock ${mocks.at(-1)!}${quoted}. Give the mock the response that the service expects.`;
  if (failsOnInventedId(attempt))
    return `The service failed for an invented \`${listInventedIds(template)[0]!.name}\`${quoted}, which may be a bug. Create the item in \`setup\`, and return its id under the field's name.`;
  const hasGivenId = Object.values(template.path).some((value) => value instanceof Given);
  const lacksItem =
    template.route.includes('{') && listReferences(template).length === 0 && !hasGivenId;
  if (status === 404 && !template.route.includes('{') && template.method === 'get')
    return `The service has nothing at this path${quoted}.`;
  if (findEmptiness(attempt) === 'item' || status === 404 || (lacksItem && status !== 500))
    return `No item was found for it${quoted}. Create one in \`setup\`, and return its id under the field's name.`;
  if (UPLOAD.test(messages[0] ?? '') && template.method !== 'get')
    return `It seems to need a file${quoted}. Send a FormData body with \`fetch\`.`;
  return (status ?? 500) >= 500
    ? `The service failed${quoted}${describeBody(attempt)}.`
    : `The request was refused${quoted}${describeBody(attempt)}.`;
}

function describeBody({ template, values }: Attempt): string {
  const body = hideOwnValues(template.body, values.body);
  return body === undefined ? '' : `, with the body ${shorten(toJson(body))}`;
}

export function isRefused(attempt: Attempt | null): boolean {
  return attempt !== null && isRefusal(attempt.outcome);
}

export function describeCrash(attempt: Attempt | null): string | null {
  return attempt?.outcome.crash == null ? null : shorten(attempt.outcome.crash);
}

/** Returns what was sent, the response, and what the service said elsewhere. */
export function listEvidence({ template, values, outcome }: Attempt): string[] {
  const { method, url, headers, body } = toRequest(toHttp(values), {});
  const quote = (value: unknown): string => shorten(toJson(value), MAX_EVIDENCE_LENGTH);
  // Credentials are shown only by name.
  const names = Object.keys(headers).filter((name) => name !== 'content-type');
  const { status, crash } = outcome;
  const location = outcome.headers['location'];
  const isPage = typeof outcome.body === 'string' && /^\s*</.test(outcome.body);
  const shown =
    location === undefined ? (isPage ? 'an HTML page' : quote(outcome.body)) : `to ${location}`;
  const messages = listMessages({
    ...outcome,
    crash: null,
    body: isPage ? outcome.body : undefined,
  });
  return [
    `sent      ${method.toUpperCase()} ${url} ${quote(hideOwnValues(toHttp(template).body, body))}`.trimEnd(),
    ...(names.length === 0 ? [] : [`headers   ${names.join(', ')}`]),
    `response  ${status === null ? 'none' : `${status} ${shown}`}`.trimEnd(),
    ...(crash === null ? [] : [`crash     ${shorten(crash, MAX_EVIDENCE_LENGTH)}`]),
    ...messages
      .slice(0, MAX_EVIDENCE_LINES)
      .map((text) => `error     ${shorten(text, MAX_EVIDENCE_LENGTH)}`),
  ];
}

/** A value from the user's files or `setup` may be a secret, so its name stands for it. */
function hideOwnValues(template: unknown, value: unknown): unknown {
  if (template instanceof Given) return `<data.${template.path.join('.')}>`;
  if (template instanceof Variable) return `<${template.name}>`;
  if (Array.isArray(value))
    return value.map((item, at) => hideOwnValues(getAt(template, [at]), item));
  return isPlainObject(value)
    ? mapValues(value, (item, key) => hideOwnValues(getAt(template, [key]), item))
    : value;
}

function toJson(value: unknown): string {
  return typeof value === 'string' ? value : value === undefined ? '' : JSON.stringify(value);
}

export function explainRateLimit({ variables }: Situation): string {
  const names = variables.filter((name) => RATE_VARIABLE.test(name));
  const limit = names.find((name) => !/WINDOW|TTL|DURATION|INTERVAL|_MS$/.test(name)) ?? names[0];
  return limit === undefined
    ? 'A rate limit refused it. Raise the limit for tests, or wait longer between requests.'
    : `A rate limit refused it. Raise ${limit} under the service's \`env\`.`;
}

function shorten(text: string, length = MAX_QUOTE_LENGTH): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length > length ? `${line.slice(0, length - 3)}...` : line;
}
