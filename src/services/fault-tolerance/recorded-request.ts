import type { Call, Exchange, HttpMessage } from '../../sim/index.ts';

/** @standard RFC 9110 and RFC 9112 */
const CONNECTION_HEADERS = ['connection', 'content-length', 'transfer-encoding', 'expect'];

/** An HTTP/1 request that can be sent again on a new connection. */
export interface RecordedRequest {
  readonly port: number;
  readonly bytes: Buffer;
  /** The request with the response that it got. */
  readonly original?: Exchange | undefined;
}

/** Returns null unless the log has the whole call, and it is an HTTP/1 request without TLS. */
export function findRecordedRequest({ http, port }: Call): RecordedRequest | null {
  if (http?.version !== 1 || http.isSecure) return null;
  const { method, path, request } = http;
  if (request?.isComplete !== true || request.length > request.maxBytes) return null;
  if ('upgrade' in request.headers) return null;
  return { port, bytes: writeRequest(`${method} ${path} HTTP/1.1`, request), original: http };
}

export function writeRequest(
  requestLine: string,
  { headers, chunks }: Pick<HttpMessage, 'headers' | 'chunks'>,
): Buffer {
  const body = Buffer.concat(chunks);
  const hasBody = body.length > 0 || 'content-length' in headers;
  const lines = [
    requestLine,
    ...Object.entries(headers)
      .filter(([name]) => !CONNECTION_HEADERS.includes(name))
      .map(([name, value]) => `${name}: ${value}`),
    ...(hasBody ? [`content-length: ${body.length}`] : []),
    `connection: ${'upgrade' in headers ? 'upgrade' : 'close'}`,
  ];
  return Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), body]);
}
