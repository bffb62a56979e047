// Reads the `.http` files of VS Code REST Client and JetBrains IDEs. Neither publishes its parser,
// and `httpyac` comes with gRPC, Kafka and MQTT clients and runs the scripts of a file.

import { dirname, join } from 'node:path';

import { annotateErrors, getKind, showPath, type ProjectError } from '../../../files/index.ts';
import { createBodyError, parseBody, toGraphqlBody } from './bodies.ts';
import { splitHttpFile, type HttpBlock } from './http-syntax.ts';
import { JsonNode } from './json-node.ts';
import { chooseEnvironment, readRecordingText } from './recording-file.ts';
import {
  findHeader,
  tryRequest,
  type Pair,
  type RecordedRequest,
  type Recording,
  type Source,
} from './recording.ts';
import { findAssignments, findExpectedStatus } from './scripts.ts';
import { isSecretName } from './secret-values.ts';
import { Variables } from './variables.ts';

const RESPONSE_VARIABLE = /^([\w-]+)\.response\.(body|headers)\b(.*)$/;
/** `< file` includes a file, which may lie outside the project. */
const INCLUDE = /^<@?\w* /m;
const PATH_STEP = /\[(\d+)\]|\[["']([^"']*)["']\]|\.(?![$*])([^.[]+)/g;

/** @throws ProjectError */
export function readHttpFile(text: string, file: string): Recording {
  const blocks = splitHttpFile(text, file);
  const sent = blocks.filter(({ url, mistake }) => url !== '' || mistake !== undefined);
  const indexes = new Map(sent.map(({ name }, index) => [name, index]));
  const variables = new Variables((name) => findSource(name, indexes));
  defineEnvironment(dirname(file), variables);
  // REST Client lets a request use a variable that is defined further down.
  for (const pair of blocks.flatMap(({ definitions }) => definitions).reverse())
    variables.define(...pair);
  const requests: RecordedRequest[] = [];
  const mistakes: ProjectError[] = [];
  for (const block of blocks) {
    const index = requests.length;
    for (const pair of [
      ...block.definitions,
      ...findAssignments(block.scripts.before, index, variables),
    ])
      variables.define(...pair);
    if (block !== sent[index]) continue;
    const request = tryRequest(
      () =>
        annotateErrors(
          () => readRequest(block, variables),
          (error) => (error.place ??= `${showPath(file)}:${block.line}`),
        ),
      mistakes,
    );
    requests.push(request);
    if ((request.status ?? 200) < 400)
      for (const pair of findAssignments(block.scripts.after, index, variables))
        variables.define(...pair);
  }
  return { requests, variables, isTraffic: false, mistakes };
}

/** Resolves a name such as `login.response.body.$.token`. */
function findSource(name: string, indexes: ReadonlyMap<string, number>): Source | undefined {
  const [, request, part, steps = ''] = RESPONSE_VARIABLE.exec(name) ?? [];
  const index = request === undefined ? undefined : indexes.get(request);
  if (index === undefined) return undefined;
  if (part === 'headers') return { index, part: 'header', path: [steps.slice(1).toLowerCase()] };
  const path = [...steps.matchAll(PATH_STEP)].map(([, position, quoted, key]) =>
    position === undefined ? (quoted ?? key!) : Number(position),
  );
  return { index, path };
}

function defineEnvironment(folder: string, variables: Variables): void {
  const [shared, hidden] = ['http-client.env.json', 'http-client.private.env.json'].map((name) => {
    const file = join(folder, name);
    return JsonNode.parse(getKind(file) === 'file' ? readRecordingText(file) : '{}', file);
  }) as [JsonNode, JsonNode];
  const names = [...shared.keys(), ...hidden.keys()].filter((name) => !name.startsWith('$'));
  for (const environment of ['$shared', chooseEnvironment(names) ?? ''])
    for (const root of [shared, hidden])
      for (const name of root.get(environment).keys())
        variables.define(
          name,
          root.get(environment, name).text,
          root === hidden || isSecretName(name),
        );
}

function readRequest(block: HttpBlock, variables: Variables): RecordedRequest {
  if (block.mistake !== undefined) throw block.mistake;
  const headers = block.headers.map(([name, value]): Pair => [name, variables.expand(value)]);
  const url = variables.expand(block.url);
  const text = variables.expand(block.body.join('\n')).trim();
  const status = findExpectedStatus(block.scripts.after);
  return {
    method: block.method === 'GRAPHQL' ? 'POST' : block.method,
    url: url.startsWith('/') ? (findHeader(headers, 'host') ?? '') + url : url,
    headers,
    body: (status ?? 200) < 400 ? readBody(block, text, headers, variables) : null,
    ...(!INCLUDE.test(text) && { rawBody: text.replaceAll('\n', '\r\n') }),
    status,
  };
}

function readBody(
  block: HttpBlock,
  text: string,
  headers: readonly Pair[],
  variables: Variables,
): RecordedRequest['body'] {
  if (INCLUDE.test(text)) return 'unknown';
  if (
    block.method === 'GRAPHQL' ||
    findHeader(headers, 'x-request-type')?.toLowerCase() === 'graphql'
  ) {
    const [query = '', values = ''] = text.split(/\n\n(?=\{\s*")/);
    return toGraphqlBody(query, values, variables);
  }
  const body = parseBody(text, findHeader(headers, 'content-type'), variables);
  if (body === 'invalid') throw createBodyError();
  return body;
}
