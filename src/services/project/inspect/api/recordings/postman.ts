// Reads Postman collections v2.0 and v2.1. The `postman-collection` package would add Faker, lodash
// and iconv-lite to the bundle, and it neither reads scripts nor reports lines.

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { compareText } from '../../../../../util/index.ts';
import type { ProjectError } from '../../../files/index.ts';
import { JSON_TYPE } from '../operation.ts';
import { tryParseJson } from '../parse-json.ts';
import { createBodyError, parseBody, toFormBody, toGraphqlBody } from './bodies.ts';
import { JsonNode } from './json-node.ts';
import { chooseEnvironment, readRecordingText } from './recording-file.ts';
import {
  findHeader,
  tryRequest,
  type Pair,
  type RecordedRequest,
  type Recording,
} from './recording.ts';
import { findAssignments, findExpectedStatus } from './scripts.ts';
import { isSecretName } from './secret-values.ts';
import { Variables } from './variables.ts';

const ENVIRONMENT_FILE = /postman[._-]environment.*\.json$/i;
const MAX_FOLDER_DEPTH = 50;

/** A request, preceded by the collection and the folders that contain it. */
type Scopes = readonly JsonNode[];

export function readPostman(root: JsonNode, file: string): Recording {
  const variables = new Variables();
  const items = listItems([root]);
  const environment = readEnvironment(dirname(file));
  const scopes = new Set(items.flat());
  for (const scope of scopes) defineVariables(scope.get('variable'), variables);
  if (environment !== null) defineVariables(environment.get('values'), variables);
  const captures = items.map((item, index) =>
    findAssignments(readScript(item.at(-1)!, 'test'), index, variables),
  );
  // The login may be listed after the requests that need its token.
  for (const [name, text] of captures.flat())
    if (!variables.has(name)) variables.define(name, text);
  const mistakes: ProjectError[] = [];
  const requests = items.map((item, index) => {
    for (const scope of item)
      for (const pair of findAssignments(readScript(scope, 'prerequest'), index, variables))
        variables.define(...pair);
    const request = tryRequest(
      () => item.at(-1)!.annotate(() => readRequest(item, variables)),
      mistakes,
    );
    if ((request.status ?? 200) < 400)
      for (const pair of findAssignments(readScript(item.at(-1)!, 'test'), index, variables))
        variables.define(...pair);
    return request;
  });
  return { requests, variables, isTraffic: false, mistakes };
}

function listItems(scopes: Scopes): Scopes[] {
  const folder = scopes.at(-1)!;
  if (scopes.length > MAX_FOLDER_DEPTH)
    scopes[1]!.fail(
      `folders are nested more than ${MAX_FOLDER_DEPTH} deep`,
      'Move the requests up.',
    );
  return folder
    .get('item')
    .items()
    .flatMap((item) =>
      item.get('item').exists ? listItems([...scopes, item]) : [[...scopes, item]],
    );
}

function readEnvironment(folder: string): JsonNode | null {
  const name = chooseEnvironment(
    readdirSync(folder)
      .filter((one) => ENVIRONMENT_FILE.test(one))
      .sort(compareText),
  );
  if (name === undefined) return null;
  const file = join(folder, name);
  return JsonNode.parse(readRecordingText(file), file);
}

function defineVariables(list: JsonNode, variables: Variables): void {
  for (const item of list.items()) {
    if (item.get('disabled').value === true || item.get('enabled').value === false) continue;
    const name = item.get('key').text || item.get('id').text;
    const isSecret = item.get('type').text === 'secret' || isSecretName(name);
    variables.define(name, item.get('value').text, isSecret);
  }
}

function readScript(scope: JsonNode, phase: 'test' | 'prerequest'): string {
  const events = scope.get('event');
  return (events.keys().length > 0 ? [events] : events.items())
    .filter((event) => event.get('listen').text === phase && event.get('disabled').value !== true)
    .map((event) => joinParts(event.get('script', 'exec'), '\n'))
    .join('\n');
}

/** Several fields are either a string or a list of its parts. */
function joinParts(node: JsonNode, separator: string): string {
  if (!Array.isArray(node.value)) return node.text;
  return node
    .items()
    .map((part) => part.text || part.get('value').text)
    .join(separator);
}

function readRequest(scopes: Scopes, variables: Variables): RecordedRequest {
  const item = scopes.at(-1)!;
  const request = item.get('request');
  if (!request.exists) item.fail('expected a request or a folder');
  const method = variables.expand(request.get('method').text).trim() || 'GET';
  if (!/^[\w-]+$/.test(method))
    request.get('method').fail('expected an HTTP method', 'Write a method such as GET or POST.');
  const credentials = readAuth([...scopes, request]);
  const headers = expandPairs(
    [...readHeaders(request.get('header')), ...credentials.headers],
    variables,
  );
  const url = typeof request.value === 'string' ? request : request.get('url');
  const status = findExpectedStatus(readScript(item, 'test'));
  const example = item
    .get('response')
    .items()
    .find((response) => /^2\d\d$/.test(response.get('code').text));
  return {
    method,
    url: readUrl(url, credentials.query, variables),
    headers,
    // A test of the service's validation may send invalid JSON on purpose.
    body: (status ?? 200) < 400 ? readBody(request.get('body'), headers, variables) : null,
    status,
    response: tryParseJson(example?.get('body').text ?? ''),
  };
}

function expandPairs(pairs: readonly Pair[], variables: Variables): Pair[] {
  return pairs.map(([name, value]) => [variables.expand(name), variables.expand(value)]);
}

function readHeaders(headers: JsonNode): Pair[] {
  if (typeof headers.value !== 'string') return headers.pairs('key');
  return [...headers.text.matchAll(/^([\w-]+):[ \t]*(.*)$/gm)].map(([, name, value]) => [
    name!,
    value!,
  ]);
}

/** Returns what the innermost `auth` adds to a request. */
function readAuth(scopes: Scopes): { readonly headers: Pair[]; readonly query: Pair[] } {
  const auth = scopes
    .map((scope) => scope.get('auth'))
    .findLast((one) => !['', 'inherit'].includes(one.get('type').text));
  const type = auth?.get('type').text ?? 'noauth';
  if (auth === undefined || type === 'noauth') return { headers: [], query: [] };
  // Version 2.1 has a list of settings where version 2.0 has an object.
  const settings = auth.get(type);
  const read = (key: string): string =>
    Array.isArray(settings.value)
      ? (settings.pairs('key').find(([name]) => name === key)?.[1] ?? '')
      : settings.get(key).text;
  if (type === 'apikey') {
    const pairs: Pair[] = [[read('key') || 'x-api-key', read('value')]];
    return read('in') === 'query' ? { headers: [], query: pairs } : { headers: pairs, query: [] };
  }
  const token = read('token') || read('accessToken') || '{{accessToken}}';
  return {
    headers: [
      [
        'Authorization',
        type === 'basic' ? `Basic ${read('username')}:${read('password')}` : `Bearer ${token}`,
      ],
    ],
    query: [],
  };
}

function readUrl(url: JsonNode, extraQuery: readonly Pair[], variables: Variables): string {
  const port = url.get('port').exists ? `:${url.get('port').text}` : '';
  const host = joinParts(url.get('host'), '.') + port;
  const path = joinParts(url.get('path'), '/').replace(/^\//, '');
  const raw = url.text || url.get('raw').text || (host + path === '' ? '' : `${host}/${path}`);
  const [address = '', ...rawQuery] = variables.expand(raw).split('?');
  const values = new Map(expandPairs(url.get('variable').pairs('key'), variables));
  const marked = address.replace(/(?<=\/):(\w+)/g, (_, name: string) => {
    // Collections that were generated from OpenAPI have values such as `<string>`.
    const text = (values.get(name) ?? '').replace(/^<\w+>$/, '');
    const [inner] = variables.listBindings(text);
    return variables.mark({ ...(inner ?? (text === '' ? {} : { text })), name });
  });
  const listed = expandPairs([...url.get('query').pairs('key'), ...extraQuery], variables);
  const query = [
    ...(url.get('query').exists ? [] : [rawQuery.join('?')]),
    ...listed.map((pair) =>
      pair.map((part) => part.replace(/[&#]/g, encodeURIComponent)).join('='),
    ),
  ];
  return raw === '' ? '' : `${marked}?${query.join('&')}`;
}

function readBody(
  body: JsonNode,
  headers: readonly Pair[],
  variables: Variables,
): RecordedRequest['body'] {
  const mode = body.get('mode').text;
  if (mode === '' || body.get('disabled').value === true) return null;
  const expand = (...path: string[]): string => variables.expand(body.get(...path).text);
  if (mode === 'graphql')
    return toGraphqlBody(expand(mode, 'query'), expand(mode, 'variables'), variables);
  if (mode === 'urlencoded' || mode === 'formdata') {
    const fields = expandPairs(body.get(mode).pairs('key'), variables);
    if (fields.length === 0) return null;
    return mode === 'formdata' ? 'unknown' : toFormBody(fields);
  }
  if (mode !== 'raw') return 'unknown';
  const isJson = body.get('options', 'raw', 'language').text === 'json';
  const type = findHeader(headers, 'content-type') ?? (isJson ? JSON_TYPE : undefined);
  const parsed = parseBody(expand('raw'), type, variables);
  if (parsed === 'invalid') throw createBodyError();
  return parsed;
}
