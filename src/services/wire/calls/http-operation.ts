// GraphQL and JSON-RPC have one path for all operations, and name them in the request. tRPC names
// them in the path.

import type { Call, Exchange } from '../../../sim/index.ts';
import { isRecord } from '../../../util/index.ts';
import { readJson } from '../exchanges/exchange.ts';

export interface Operation {
  /** The first GraphQL field, or the JSON-RPC method. Commas separate those of a batch. */
  readonly name: string;
  /** A GraphQL query only reads: https://spec.graphql.org/October2021/#sec-Language.Operations */
  readonly isQuery: boolean;
}

const NAME = /^[\w./-]+$/;
/** Strings and comments are single tokens, so that the braces in them do not count. */
const GRAPHQL_TOKEN = /"""[^]*?"""|"(?:[^"\\]|\\.)*"|#.*|\w+|[{}():]/g;
/** @standard GraphQL */
const OPERATION_TYPES = ['query', 'mutation', 'subscription'];

/** Returns `POST /orders/*`, `POST /graphql addItem`, or `POST /shop.Orders/Get` for gRPC. */
export function getRoute({ protocol, pattern, http }: Call): string {
  if (protocol === 'grpc') return `POST /${pattern}`;
  return http?.operation === undefined ? pattern : `${pattern} ${http.operation}`;
}

export function findOperation({ method, path, request }: Exchange): Operation | null {
  return findOperationInBody(method === 'GET' ? readSearch(path) : readJson(request));
}

/** @param body The parsed JSON of a request, or the query parameters of a `GET`. */
export function findOperationInBody(body: unknown): Operation | null {
  const all = [body].flat().map(readOperation);
  if (all.length === 0 || !all.every((one) => one !== null)) return null;
  const name = [...new Set(all.map((one) => one.name))].join();
  return { name, isQuery: all.every(({ isQuery }) => isQuery) };
}

function readSearch(path: string): unknown {
  const start = path.indexOf('?');
  return start < 0 ? null : Object.fromEntries(new URLSearchParams(path.slice(start)));
}

function readOperation(body: unknown): Operation | null {
  if (!isRecord(body)) return null;
  const { jsonrpc, method, query, operationName } = body;
  const found = typeof query === 'string' ? readDocument(query, operationName) : null;
  // A persisted query has only a name.
  const name = jsonrpc === undefined ? operationName : method;
  return found ?? (typeof name === 'string' && NAME.test(name) ? { name, isQuery: false } : null);
}

/** Finds the operation that a request selects from a GraphQL document. */
function readDocument(document: string, wanted: unknown): Operation | null {
  const tokens = (document.match(GRAPHQL_TOKEN) ?? []).filter((token) => !token.startsWith('#'));
  let [start, depth] = [0, 0];
  for (const [index, token] of tokens.entries()) {
    if (token === '{' && depth === 0) {
      const [type = 'query', name] = tokens.slice(start, index);
      const isWanted = typeof wanted !== 'string' || wanted === '' || name === wanted;
      const field = tokens[index + (tokens[index + 2] === ':' ? 3 : 1)] ?? '';
      if (OPERATION_TYPES.includes(type) && isWanted && NAME.test(field))
        return { name: field, isQuery: type === 'query' };
    }
    if (token === '{' || token === '(') depth += 1;
    else if (token === '}' || token === ')') depth -= 1;
    if (token === '}' && depth === 0) start = index + 1;
  }
  return null;
}
