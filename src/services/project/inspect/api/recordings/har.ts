// Reads HAR 1.2. It is plain JSON, so it needs no parser.

import { Buffer } from 'node:buffer';

import type { ProjectError } from '../../../files/index.ts';
import { FORM_TYPE } from '../operation.ts';
import { tryParseJson } from '../parse-json.ts';
import { parseBody, toFormBody } from './bodies.ts';
import type { JsonNode } from './json-node.ts';
import {
  findHeader,
  tryRequest,
  type Pair,
  type RecordedRequest,
  type Recording,
} from './recording.ts';
import { Variables } from './variables.ts';

export function readHar(root: JsonNode): Recording {
  const entries = root.get('log', 'entries');
  if (!entries.exists) entries.fail('expected a list of requests');
  const variables = new Variables();
  const mistakes: ProjectError[] = [];
  const requests = entries
    .items()
    .map((entry) => tryRequest(() => readEntry(entry, variables), mistakes));
  return { requests, variables, isTraffic: true, mistakes };
}

function readEntry(entry: JsonNode, variables: Variables): RecordedRequest {
  const request = entry.get('request');
  const [method, url] = [request.get('method').text, request.get('url').text];
  if (method === '' || url === '') request.fail('a request needs `method` and `url`');
  const headers = request.get('headers').pairs('name');
  const cookies = request.get('cookies').pairs('name');
  const status = entry.get('response', 'status');
  const content = entry.get('response', 'content');
  const responseType = content.get('mimeType').text;
  const responseText = decodeContent(content);
  const response = /html/i.test(responseType) ? undefined : tryParseJson(responseText);
  const { text: location } = entry.get('response', 'redirectURL');
  const responseHeaders: Pair[] = [
    ...entry.get('response', 'headers').pairs('name'),
    ...entry
      .get('response', 'cookies')
      .pairs('name')
      .map((cookie): Pair => ['set-cookie', cookie.join('=')]),
    ...(location === '' ? [] : [['location', location] as const]),
  ];
  return {
    method,
    url,
    headers: [...headers, ...cookies.map((cookie): Pair => ['cookie', cookie.join('=')])],
    body: readBody(request.get('postData'), headers, variables),
    rawBody: decodeContent(request.get('postData')),
    status: status.exists ? Number(status.value) : null,
    responseType,
    response,
    ...(response === undefined && { responseText }),
    responseHeaders,
  };
}

function readBody(
  data: JsonNode,
  headers: readonly Pair[],
  variables: Variables,
): RecordedRequest['body'] {
  const type = data.get('mimeType').text || findHeader(headers, 'content-type');
  const fields = data.get('params').pairs('name');
  const text = decodeContent(data);
  if (text === '' && fields.length > 0)
    return type?.startsWith(FORM_TYPE) === true ? toFormBody(fields) : 'unknown';
  // Some tools leave out the bodies of requests too.
  if (text === '' && Number(findHeader(headers, 'content-length')) > 0) return 'unknown';
  const body = parseBody(text, type, variables);
  // The user cannot correct what a browser has sent.
  return body === 'invalid' ? 'unknown' : body;
}

function decodeContent(content: JsonNode): string {
  const { text } = content.get('text');
  return content.get('encoding').text === 'base64' ? Buffer.from(text, 'base64').toString() : text;
}
