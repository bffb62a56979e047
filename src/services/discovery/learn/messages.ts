// Reads the error messages of validators, ORMs and databases.

import { addToGroup } from '../../../util/index.ts';
import type { Outcome } from '../sessions/session.ts';
import { splitWords } from './names.ts';
import { getAt, isPlainObject, listChildren, type Field, type Template } from './template.ts';

const MAX_MESSAGES = 60;
const MAX_MESSAGE_LENGTH = 400;
const MAX_STATEMENT_LENGTH = 5_000;
const MAX_DEPTH = 6;
const MAX_FIELDS_IN_COMPLAINT = 2;
const MIN_DISTINCTIVE_LENGTH = 5;
/** ORMs put the statement, which names every column, before the error. */
const STATEMENT =
  /(?:failed query: )?\b(?:insert into|update \S+ set|delete from|select .*? from)\b[^]*?(?: - |$)/i;
/** The texts that say no more than the status. */
const GENERIC =
  /^(?:internal server error|bad request|unauthorized|forbidden|not found|unprocessable entity|validation (?:failed|error)|error|fail)(?: exception)?\.?$/i;
const NAME = String.raw`["'\`]?([A-Za-z_][\w.-]*)["'\`]?`.replaceAll('\\`', '`');
/** Each captures the name of a field that the request lacks. */
const MISSING = [
  `null value in column ${NAME}`,
  `NOT NULL constraint failed: ${NAME}`,
  `(?:Column|Field) ${NAME} (?:cannot be null|doesn't have a default)`,
  `required (?:property|field|parameter):? ${NAME}`,
  `${NAME}(?: (?:field|header|parameter))?:? (?:is required|required$|invalid input: .* received undefined|is missing|should not be empty|must not be empty|can(?:not|'t) be (?:null|blank|empty))`,
  `invalid key: expected ${NAME} but received undefined`,
  `missing (?:required )?(?:(?:field|header|parameter)s?:? )?${NAME}`,
].map((source) => new RegExp(source, 'gi'));
const NOT_A_FIELD =
  /^(required|fields?|parameters?|header|data|this|or|an?|the|authentication|authorization|token|login)$/i;
const UNWANTED =
  /should not exist|not allowed|unrecognized key|unknown (argument|field|key|column)|additional propert/i;
const MISSING_TABLE =
  /relation "([^"]+)" does not exist|no such table: (?:main\.)?(\w+)|table [`'"]?([\w.]+)[`'"]? does(?:n't| not) exist/i;
const ABOUT_CREDENTIALS =
  /authoriz|authenticat|\bjwt\b|\bbearer\b|api[ _-]?key|access denied|\b(no|invalid|missing|access|auth)[ _-]token/i;
const LOGGED_ERROR = /error|exception|fail|invalid|cannot|required/i;

/** Lists what the service said about a request, the most direct source first. */
export function listMessages({ body, errors, crash, logLines }: Outcome): string[] {
  const logged = logLines.filter((line) => LOGGED_ERROR.test(line) && !/^\s+at /.test(line));
  const all = [
    ...(crash === null ? [] : [crash]),
    ...flatten([...errors, body], '', -1),
    ...logged,
  ];
  const texts = all.map((text) =>
    text
      .slice(0, MAX_STATEMENT_LENGTH)
      .replace(STATEMENT, '')
      .replace(/^(?:error: )+/i, '')
      .slice(0, MAX_MESSAGE_LENGTH)
      .trim(),
  );
  return [...new Set(texts)]
    .filter((text) => text !== '' && !GENERIC.test(text))
    .slice(0, MAX_MESSAGES);
}

/** Keeps the parts of one validation issue, such as its path and its message, in one text. */
function flatten(value: unknown, key: string, depth: number): string[] {
  if (typeof value === 'string') {
    const issues = parseIssues(value);
    if (issues !== null) return flatten(issues, key, depth + 1);
    const text = /<pre>([^<]*)/.exec(value)?.[1]?.replaceAll(/&(#39|quot);/g, "'") ?? value;
    return text.startsWith('<') || text === '' ? [] : [`${key}${text.split(/\n\s+at /)[0]!}`];
  }
  if (depth > MAX_DEPTH) return [];
  if (isPlainObject(value) && depth > 0) {
    const place = value['path'] ?? value['param'] ?? value['field'] ?? value['property'];
    const message = value['message'] ?? value['msg'];
    if (place !== undefined && typeof message === 'string')
      return [`${[place].flat().map(String).join('.')}: ${message}`];
  }
  return listChildren(value).flatMap(([name, child]) => {
    if (/^(stack\w*|timestamp|path|url|code|status\w*)$/.test(String(name))) return [];
    const isLabel = typeof name === 'number' || /^(message|msg|errors?|details?)$/.test(name);
    return flatten(child, isLabel ? key : `${name} `, depth + 1);
  });
}

/** The message of a zod error is its list of issues as JSON. */
function parseIssues(text: string): unknown {
  try {
    return text.startsWith('[') ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

export function listMissingNames(messages: readonly string[]): string[] {
  const names = messages.flatMap((message) =>
    MISSING.flatMap((pattern) => [...message.matchAll(pattern)].map(([, name]) => name!)),
  );
  const last = names.map((name) => name.split('.').findLast((part) => part !== '')!);
  return [...new Set(last)].filter((name) => !NOT_A_FIELD.test(name));
}

/**
 * Returns the messages that name a field or quote its value. A message that names many fields,
 * such as a dump of the request, counts only if no other names fewer.
 */
export function listComplaints(
  messages: readonly string[],
  fields: readonly Field[],
  values: Template,
): Map<Field, string[]> {
  const blamed = messages.map((text) =>
    fields.filter((field) => isMentioned(text, field, getAt(values, field.address))),
  );
  const counts = blamed.map((some) => new Set(some.map(({ name }) => name)).size);
  const fewest = Math.min(...counts.filter((count) => count > 0));
  const complaints = new Map<Field, string[]>();
  for (const [index, text] of messages.entries())
    if (counts[index]! <= Math.max(fewest, MAX_FIELDS_IN_COMPLAINT))
      for (const field of blamed[index]!) addToGroup(complaints, field, text);
  return complaints;
}

function isMentioned(text: string, { name }: Field, sent: unknown): boolean {
  const words = splitWords(name);
  const mention = new RegExp(`(?<![a-z])${words.join('[ _-]?')}(?![a-z])`, 'i');
  if (words.length > 0 && mention.test(text)) return true;
  if (typeof sent !== 'string' && typeof sent !== 'number') return false;
  return text.includes(String(sent).length >= MIN_DISTINCTIVE_LENGTH ? String(sent) : `"${sent}"`);
}

/** Whether the service did not accept the credentials. Some say so with status 400 or 500. */
export function isRefusal(outcome: Outcome): boolean {
  const { status, isAccepted } = outcome;
  if (status === 401 || status === 403) return true;
  // A redirect is accepted unless it leads to a login page.
  if (!isAccepted && Math.floor((status ?? 0) / 100) === 3) return true;
  return !isAccepted && listMessages(outcome).some((text) => ABOUT_CREDENTIALS.test(text));
}

/** Whether the service needed text in a field that the message does not name. */
export function asksForText(message: string): boolean {
  return /expected (a )?string|must be (a|of type) string|illegal arguments: number|\.(trim|split|to(Lower|Upper)Case) is not a/i.test(
    message,
  );
}

export function findMissingTable(messages: readonly string[]): string | undefined {
  const match = messages.map((text) => MISSING_TABLE.exec(text)).find((found) => found !== null);
  return match?.slice(1).find(Boolean);
}

export function isConflict(complaint: string): boolean {
  return /unique|duplicate|already|taken|in use|conflict/i.test(complaint);
}

export function isUnwanted(complaint: string): boolean {
  return UNWANTED.test(complaint);
}

/** Returns the first value of a list such as `must be one of: draft, published`. */
export function findAllowedValue(complaint: string): string | undefined {
  const list =
    /(?:one of(?: the following(?: values)?)?|(?:allowed|valid|accepted) (?:values|options)(?: are)?|must be either|enum value\. expected|expected(?= \(?"(?!\w+" but received undefined))):? *[[(]?["'`]?([\w-]+)/i;
  return (list.exec(complaint) ?? /must be ["'`]([\w-]+)["'`]/.exec(complaint))?.[1];
}

/** Returns the property that the service tried to read from a value that it expected in a field. */
export function findPropertyOfMissing(messages: readonly string[]): string | undefined {
  const pattern = /of (?:undefined|null) \(reading '(\w+)'\)|Cannot destructure property '(\w+)'/;
  const match = messages.map((text) => pattern.exec(text)).find((found) => found !== null);
  return match?.[1] ?? match?.[2];
}

/** Finds the call in V8's message for a method that a value lacks. */
export function findFailedCall(
  messages: readonly string[],
): { readonly receiver: string; readonly method: string } | undefined {
  const [, receiver, method] =
    /([\w$]+)\??\.(\w+) is not a function/.exec(messages.join('\n')) ?? [];
  return receiver === undefined ? undefined : { receiver, method: method! };
}
