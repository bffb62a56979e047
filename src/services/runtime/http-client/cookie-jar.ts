// Not `tough-cookie`: its jar expires cookies by the host's clock, and this one needs the simulated clock.

import { parseSetCookie, type SetCookie } from 'cookie';

interface Cookie {
  readonly name: string;
  readonly value: string;
  /** Null if the cookie has a `Domain`, and is therefore sent to every service. */
  readonly service: string | null;
  readonly path: string;
  readonly expiresAtMs: number;
}

/**
 * The cookies of one client. A service's replicas share cookies, as they do behind a load balancer.
 * `Secure` is ignored, because that load balancer would terminate TLS.
 */
export class CookieJar {
  #cookies: readonly Cookie[] = [];

  /** Stores the `set-cookie` headers of a response to a request for `path`. */
  store(service: string, path: string, headers: readonly string[], nowMs: number): void {
    for (const { name, value = '', domain, path: scope = '', maxAge, expires } of parseHeaders(
      headers,
    )) {
      const cookie: Cookie = {
        name,
        value,
        service: domain === undefined ? service : null,
        path: scope.startsWith('/') ? scope : path.slice(0, path.lastIndexOf('/')) || '/',
        expiresAtMs:
          maxAge === undefined ? (expires?.getTime() ?? Infinity) : nowMs + maxAge * 1_000,
      };
      const others = this.#cookies.filter(
        (old) => old.name !== name || old.service !== cookie.service || old.path !== cookie.path,
      );
      this.#cookies = [...others, cookie];
    }
  }

  /** Returns the cookies for a request. Of two with the same name, the longer path wins. */
  select(service: string, path: string, nowMs: number): Record<string, string> {
    const matching = this.#cookies.filter(
      (cookie) =>
        (cookie.service ?? service) === service &&
        cookie.expiresAtMs > nowMs &&
        `${path}/`.startsWith(cookie.path.replace(/\/?$/, '/')),
    );
    matching.sort((one, other) => one.path.length - other.path.length);
    return Object.fromEntries(matching.map(({ name, value }) => [name, value]));
  }
}

/** Returns the names and values in `set-cookie` headers. */
export function readCookies(headers: readonly string[]): Record<string, string> {
  return Object.fromEntries(parseHeaders(headers).map(({ name, value = '' }) => [name, value]));
}

/** Values stay encoded, because a client sends them back unchanged. */
function parseHeaders(headers: readonly string[]): SetCookie[] {
  const cookies = headers.map((header) => parseSetCookie(header, { decode: String }));
  return cookies.filter(({ name }) => name !== '');
}
