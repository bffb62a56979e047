// Not `tough-cookie`: its jar expires cookies by the host's clock, and this one needs the simulated clock.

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
    for (const header of headers) {
      const [[name, value], ...rest] = splitFields(header);
      if (name === '') continue;
      const attributes = new Map(rest.map(([key, text]) => [key.toLowerCase(), text]));
      const scope = attributes.get('path') ?? '';
      const cookie: Cookie = {
        name,
        value,
        service: attributes.has('domain') ? null : service,
        path: scope.startsWith('/') ? scope : path.slice(0, path.lastIndexOf('/')) || '/',
        expiresAtMs: getExpiryMs(attributes, nowMs),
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
  const pairs = headers.map((header) => splitFields(header)[0]);
  return Object.fromEntries(pairs.filter(([name]) => name !== ''));
}

type Field = readonly [name: string, value: string];

function splitFields(header: string): readonly [Field, ...Field[]] {
  return header.split(';').map((field): Field => {
    const [name = '', ...value] = field.split('=');
    return [name.trim(), value.join('=').trim()];
  }) as [Field, ...Field[]];
}

function getExpiryMs(attributes: ReadonlyMap<string, string>, nowMs: number): number {
  const maxAge = attributes.get('max-age') ?? '';
  if (/^-?\d+$/.test(maxAge)) return nowMs + Number(maxAge) * 1_000;
  const expiresAtMs = Date.parse(attributes.get('expires') ?? '');
  return Number.isNaN(expiresAtMs) ? Infinity : expiresAtMs;
}
