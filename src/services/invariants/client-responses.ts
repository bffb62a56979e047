import type * as nodeZlib from 'node:zlib';

import { matchRoute } from '../servers/index.ts';
import type { HttpMessage } from '../wire/index.ts';
import { listRequests, listUnsentRequests, type Request } from '../activity/requests.ts';
import type { Simulation } from '../../sim/index.ts';
import type { NodeActivity } from '../runtime/index.ts';
import type { ClientResponse } from '../spec/invariant-options.ts';
import { checkRoute } from './stub-requests.ts';

type Zlib = typeof nodeZlib;

const DECOMPRESSORS: Readonly<
  Record<string, 'gunzipSync' | 'inflateSync' | 'brotliDecompressSync'>
> = {
  gzip: 'gunzipSync',
  deflate: 'inflateSync',
  br: 'brotliDecompressSync',
};

/** Lists the clients' requests to a route, in the order in which they were sent or failed. */
export function listResponses(
  simulation: Simulation,
  clients: ReadonlyMap<number, NodeActivity>,
  zlib: Zlib,
  route: string,
  onMissing: (message: string) => void,
): ClientResponse[] {
  checkRoute(route);
  const all = [...clients]
    .toSorted(([a], [b]) => a - b)
    .flatMap(([client, node]) =>
      [...node.connections.flatMap(listRequests), ...listUnsentRequests(node)].map((exchange) => ({
        client,
        exchange,
      })),
    );
  all.sort((a, b) => a.exchange.event - b.exchange.event);
  const responses = all.flatMap(({ client, exchange }) => {
    const { method, request, peer } = exchange;
    const [, path = '', search] = /^([^?]*)(.*)/.exec(exchange.path)!;
    const params = matchRoute([route], method, path)?.params;
    if (params === undefined) return [];
    return {
      client: simulation.nameOf(client),
      service: simulation.nameOf(peer),
      method,
      path,
      params,
      query: Object.fromEntries(new URLSearchParams(search)),
      request: { headers: request?.headers ?? {}, body: parseBody(request, zlib) },
      ...readResponse(exchange, zlib),
    };
  });
  if (responses.length === 0) onMissing(`no client sent ${route === '*' ? 'a request' : route}`);
  return responses;
}

/** A response whose body was cut off is an error for the client, so it counts as none. */
function readResponse(
  { status, response, call, succeeded }: Request,
  zlib: Zlib,
): Pick<ClientResponse, 'outcome' | 'ok' | 'status' | 'headers' | 'body'> {
  if (status === null || response?.isComplete !== true) {
    const outcome = call === undefined ? 'not sent' : 'no response';
    return { outcome, ok: false, status: undefined, headers: {}, body: undefined };
  }
  const ok = status >= 200 && status < 300 && succeeded !== false;
  return {
    outcome: 'answered',
    ok,
    status,
    headers: response.headers,
    body: parseBody(response, zlib),
  };
}

function parseBody(message: HttpMessage | undefined, zlib: Zlib): unknown {
  if (message === undefined) return undefined;
  const { 'content-type': type = 'json', 'content-encoding': encoding = '' } = message.headers;
  const bytes = Buffer.concat(message.chunks);
  let text = bytes.toString();
  try {
    const decompress = DECOMPRESSORS[encoding];
    if (decompress !== undefined) text = zlib[decompress](bytes).toString();
    // @standard IANA's media types
    if (type.includes('x-www-form-urlencoded'))
      return Object.fromEntries(new URLSearchParams(text));
    // @standard RFC 8259
    return /\bjson\b/.test(type) ? JSON.parse(text) : text;
  } catch {
    return text;
  }
}
