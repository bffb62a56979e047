// Reads and edits the HTTP/1 requests that `findRecordedRequest` writes, whose header names are in lower case.

import { parseCookie } from 'cookie';

/** @standard The IETF's draft of the Idempotency-Key header */
const IDEMPOTENCY_KEY = /^((?:x-)?idempotency-key: ).*$/m;
/** @guess Chooses the requests whose repeat a control run tests. */
const BODY_KEY = /"idempotency_?key"/i;
/** @standard RFC 6265, section 5.4 */
const COOKIES = /\r\ncookie: (.*)/;

export interface ParsedRequest {
  readonly method: string;
  readonly path: string;
  /** The request line and the headers. */
  readonly head: string;
  readonly body: string;
}

export function parseRequest(bytes: Buffer): ParsedRequest {
  const end = bytes.indexOf('\r\n\r\n');
  const head = bytes.toString('latin1', 0, end);
  const [method = '', path = ''] = head.split(' ', 2);
  return { method, path, head, body: bytes.toString('utf8', end + 4) };
}

// @guess Chooses the requests that belong together.
export function listCredentials({ head }: ParsedRequest): string[] {
  return head.match(/^(?:authorization|cookie|x-[\w-]*(?:token|user|session)[\w-]*): .*$/gm) ?? [];
}

export function hasIdempotencyHeader({ head }: ParsedRequest): boolean {
  return IDEMPOTENCY_KEY.test(head);
}

export function mayHaveIdempotencyKey(request: ParsedRequest): boolean {
  return hasIdempotencyHeader(request) || BODY_KEY.test(request.body);
}

export function withPath(bytes: Buffer, path: string): Buffer {
  return editHead(bytes, (head) => head.replace(/ \S+/, () => ` ${path}`));
}

/** Lists the cookies as `name=value`, with their values still encoded. */
export function listCookies({ head }: ParsedRequest): string[] {
  const cookies = parseCookie(COOKIES.exec(head)?.[1] ?? '', { decode: String });
  return Object.entries(cookies).map((cookie) => cookie.join('='));
}

export function withCookies(bytes: Buffer, cookies: readonly string[]): Buffer {
  const line = cookies.length === 0 ? '' : `\r\ncookie: ${cookies.join('; ')}`;
  return editHead(bytes, (head) => head.replace(COOKIES, () => line));
}

/** Makes a copy count as another request. The key keeps its length and its format. */
export function withNewKey(bytes: Buffer, number: number): Buffer {
  const suffix = String(number).padStart(4, '0');
  return editHead(bytes, (head) =>
    head.replace(
      IDEMPOTENCY_KEY,
      (line, name: string) => name + line.slice(name.length, -suffix.length) + suffix,
    ),
  );
}

/**
 * Edits the head and the body, and corrects the length of the body.
 * @standard RFC 9110, section 8.6
 */
export function editRequest(bytes: Buffer, edit: (text: string) => string): Buffer {
  const edited = Buffer.from(edit(bytes.toString('latin1')), 'latin1');
  const length = getBody(edited).length;
  return editHead(edited, (head) => head.replace(/(?<=^content-length: )\d+/m, String(length)));
}

export function getBody(bytes: Buffer): Buffer {
  return bytes.subarray(bytes.indexOf('\r\n\r\n') + 4);
}

function editHead(bytes: Buffer, edit: (head: string) => string): Buffer {
  const end = bytes.indexOf('\r\n\r\n');
  return Buffer.concat([
    Buffer.from(edit(bytes.toString('latin1', 0, end)), 'latin1'),
    bytes.subarray(end),
  ]);
}
