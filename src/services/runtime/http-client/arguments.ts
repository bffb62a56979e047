import { describeValue, suggest, type KeySet } from '../../../util/index.ts';
import type { HttpRequestOptions } from './types.ts';

/** A call of the built-in HTTP client with arguments that it does not support. */
export class HttpMisuse extends Error {
  /** The offending part of the call, such as `a fifth argument`. */
  readonly argument: string;
  readonly fix: string;

  constructor(argument: string, fix: string) {
    super(argument);
    this.argument = argument;
    this.fix = fix;
  }
}

/** Validated {@link HttpRequestOptions}. */
export interface RequestSettings {
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly cookies: Readonly<Record<string, string>> | false;
  readonly timeoutMs: number | null;
}

export interface ParsedRequest extends RequestSettings {
  readonly service: string;
  readonly path: string;
  readonly payload: string | Uint8Array | undefined;
}

export const DEFAULT_SETTINGS: RequestSettings = { headers: {}, cookies: false, timeoutMs: null };

const OPTIONS: KeySet<HttpRequestOptions> = { headers: true, cookies: true, timeout: true };
const FORM = 'application/x-www-form-urlencoded';
/** Bodies that `fetch` accepts and that `JSON.stringify` would turn into `{}`. */
const NOT_JSON = ['FormData', 'Blob', 'File', 'ArrayBuffer', 'ReadableStream'];
const UNIT_MS: Readonly<Record<string, number>> = {
  us: 0.001,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};
/** The longest delay of `setTimeout`. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;
const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const HEADER_VALUE = /^[\t\x20-\x7e\x80-\xff]*$/;

/**
 * Reads the arguments of `http.get`, `http.post` and so on.
 * @throws HttpMisuse
 */
export function parseRequest(
  method: string,
  args: readonly unknown[],
  defaults: RequestSettings,
): ParsedRequest {
  const [service, path, ...rest] = args;
  if (typeof service !== 'string' || (typeof path !== 'string' && getTypeName(path) !== 'URL'))
    throw new HttpMisuse(
      'a missing service name or path',
      `Pass them as two strings: http.${method}('api', '/items').`,
    );
  const hasBody = !isOnlyOptions(method, rest);
  const [body, options, ...surplus] = hasBody ? rest : [undefined, ...rest];
  const index = surplus.findIndex((value) => value !== undefined);
  if (index >= 0)
    throw new HttpMisuse(
      `argument ${index + (hasBody ? 5 : 4)}`,
      `Write http.${method}(service, path, ${hasBody ? 'body, ' : ''}{ headers, cookies, timeout }).`,
    );
  const settings = applyOptions(defaults, options === undefined ? {} : options);
  const request = { ...settings, service, path: String(path) };
  if (body === undefined) return { ...request, payload: undefined };
  const { type, payload } = encodeBody(body, settings.headers['content-type']);
  return { ...request, headers: { 'content-type': type, ...settings.headers }, payload };
}

/** `get` and `delete` rarely have a body, so their third argument may be the options. */
function isOnlyOptions(method: string, [first, second]: readonly unknown[]): boolean {
  if (second !== undefined || getTypeName(first) !== 'Object') return false;
  const keys = Object.keys(first as object);
  const isOption = (key: string): boolean => Object.hasOwn(OPTIONS, key);
  if (method === 'get') return keys.length === 0 || keys.some(isOption);
  return method === 'delete' && keys.length > 0 && keys.every(isOption);
}

/**
 * Returns `defaults` with `options` applied.
 * @throws HttpMisuse
 */
export function applyOptions(defaults: RequestSettings, options: unknown): RequestSettings {
  if (getTypeName(options) !== 'Object')
    throw new HttpMisuse(
      `${describeValue(options)} as options`,
      'Pass an object: { headers, cookies, timeout }.',
    );
  for (const [key, value] of Object.entries(options as object))
    if (value !== undefined && !Object.hasOwn(OPTIONS, key))
      throw new HttpMisuse(
        `the unknown option ${JSON.stringify(key)}`,
        `Fix the name (${suggest(key, Object.keys(OPTIONS))}), or use fetch for other options.`,
      );
  const { headers = {}, cookies, timeout } = options as Readonly<Record<string, unknown>>;
  return {
    headers: mergeHeaders(defaults.headers, headers),
    cookies: cookies === undefined ? defaults.cookies : mergeCookies(defaults.cookies, cookies),
    timeoutMs: timeout === undefined ? defaults.timeoutMs : parseTimeoutMs(timeout),
  };
}

function mergeHeaders(
  defaults: RequestSettings['headers'],
  headers: unknown,
): RequestSettings['headers'] {
  const merged = new Map(Object.entries(defaults));
  for (const [name, value] of listEntries('headers', headers))
    if (value === undefined) merged.delete(name.toLowerCase());
    else merged.set(name.toLowerCase(), checkField('header', name, value));
  return Object.fromEntries(merged);
}

function mergeCookies(
  defaults: RequestSettings['cookies'],
  cookies: unknown,
): RequestSettings['cookies'] {
  if (cookies === false) return false;
  if (cookies === true) return defaults || {};
  const added = listEntries('cookies', cookies).map(
    ([name, value]) => [name, checkField('cookie', name, value)] as const,
  );
  return { ...(defaults || {}), ...Object.fromEntries(added) };
}

function listEntries(option: string, value: unknown): (readonly [string, unknown])[] {
  const type = getTypeName(value);
  if (type === 'Object') return Object.entries(value as object);
  if (type === 'Headers' || type === 'Map') return [...(value as Map<string, unknown>)];
  throw new HttpMisuse(
    `${option}: ${describeValue(value)}`,
    `Pass an object of names and values: { ${option}: { name: 'value' } }.`,
  );
}

function checkField(kind: 'header' | 'cookie', name: string, value: unknown): string {
  if (!TOKEN.test(name))
    throw new HttpMisuse(
      `the ${kind} name ${JSON.stringify(name)}`,
      'Use letters, digits and hyphens.',
    );
  const text = typeof value === 'number' ? String(value) : value;
  if (typeof text === 'string' && HEADER_VALUE.test(text))
    if (kind === 'header' || !text.includes(';')) return text;
  throw new HttpMisuse(
    `the value ${describeValue(value)} for the ${kind} ${name}`,
    'Pass a string, and encode special characters with encodeURIComponent.',
  );
}

function parseTimeoutMs(timeout: unknown): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(us|ms|s|m|h|d)$/.exec(String(timeout)) ?? [];
  const ms = typeof timeout === 'number' ? timeout : Number(amount) * (UNIT_MS[unit] ?? NaN);
  if (ms >= 1 && ms <= MAX_TIMEOUT_MS) return ms;
  throw new HttpMisuse(
    `timeout: ${describeValue(timeout)}`,
    "Pass a duration from 1 ms to 24 days, such as '2s' or 500 (milliseconds).",
  );
}

function encodeBody(
  body: unknown,
  type: string | undefined,
): { readonly type: string; readonly payload: ParsedRequest['payload'] } {
  const name = getTypeName(body);
  if (NOT_JSON.includes(name))
    throw new HttpMisuse(
      `a body of type ${name}`,
      'The built-in client sends JSON, forms, text and buffers. Use fetch for other bodies.',
    );
  if (type !== undefined && (name === 'String' || name === 'Uint8Array'))
    return { type, payload: body as string | Uint8Array };
  if (name === 'URLSearchParams') return { type: FORM, payload: String(body) };
  if (type?.startsWith(FORM) === true)
    return { type, payload: String(new URLSearchParams(body as Record<string, string>)) };
  return { type: 'application/json', payload: stringifyJson(body) };
}

/** Writes a `bigint` as a number with all its digits. */
function stringifyJson(body: unknown): string | undefined {
  const text = JSON.stringify(body, (_, value: unknown) =>
    typeof value === 'bigint' ? `\ufdd0${value}` : value,
  ) as string | undefined;
  return text?.replaceAll(/"\ufdd0(-?\d+)"/g, '$1');
}

const getTypeName = (value: unknown): string => Object.prototype.toString.call(value).slice(8, -1);
