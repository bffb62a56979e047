import { getOrCreate, isOrdinaryText } from '../../../../util/index.ts';
import { Secret, UniqueText } from '../placeholders.ts';
import { isLoginPath, toUniqueText } from '../unique-fields.ts';
import { listLeaves } from './response-index.ts';
import { isSecretName, isSecretValue } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import type { Variables } from './variables.ts';

const EMAIL = /(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+/g;
const RESERVED_DOMAIN = /[@.](?:example\.(?:com|org|net)|test|example|invalid|localhost|local)$/i;
export const ACCOUNT_NAME = /^(?:user(?:_?name)?|login|e-?mail|identifier|name|role|type)$/i;

/** Replaces the secrets and email addresses of a recording, the same value always in the same way. */
export class Redactor {
  /** A secret may be repeated under a harmless name, such as `confirm`. */
  readonly #secrets = new Set<string>();
  readonly #emails = new Map<string, string | UniqueText>();
  #realEmailCount = 0;

  constructor(requests: readonly ApiRequest[], variables: Variables) {
    for (const { headers, query, body, path } of requests) {
      const fields = listLeaves(typeof body === 'object' ? body?.value : null).map(
        ([keys, text]) => [String(keys.at(-1)), text] as const,
      );
      for (const [name, marked] of [...headers, ...query, ...fields]) {
        const text = variables.reveal(marked);
        if (isSecretName(name)) this.#addSecret(name, text);
        // An account that logs in without having registered was seeded under this very address.
        else if (isEmail(text) && RESERVED_DOMAIN.test(text))
          getOrCreate(this.#emails, text, () => (isLoginPath(path) ? text : toUniqueText(text)));
      }
    }
  }

  redact(name: string, value: string | number): unknown {
    if (typeof value === 'number')
      return isSecretValue(name, value) ? new Secret(String(value)) : value;
    if (isEmail(value) && !isSecretName(name)) return this.#replaceEmail(value);
    const isRepeated = this.#secrets.has(value) && !ACCOUNT_NAME.test(name);
    if (isRepeated || isSecretValue(name, value) || this.containsSecret(value))
      return new Secret(value);
    return value.replace(EMAIL, (email) =>
      RESERVED_DOMAIN.test(email) ? email : 'user@example.com',
    );
  }

  /** Whether a text has a known secret that cannot be mistaken for a word. */
  containsSecret(text: string): boolean {
    return [text, ...text.split(/[\s,;:"'=&?/]+/)].some(
      (part) => this.#secrets.has(part) && !isOrdinaryText(part),
    );
  }

  #addSecret(name: string, text: string): void {
    if (/^cookie$/i.test(name)) {
      for (const [, key, value] of text.matchAll(/(?:^|;) *([^=;]+)=([^;]+)/g))
        if (isSecretName(key!)) this.#secrets.add(value!);
    } else if (!/^\d{0,3}$/.test(text))
      this.#secrets.add(/^authorization$/i.test(name) ? text.replace(/^\S+ +/, '') : text);
  }

  #replaceEmail(email: string): string | UniqueText {
    return getOrCreate(this.#emails, email, () => {
      if (RESERVED_DOMAIN.test(email)) return email;
      this.#realEmailCount += 1;
      const count = this.#realEmailCount;
      return new UniqueText(count === 1 ? 'user' : `user${count}-`, '@example.com');
    });
  }
}

export function isEmail(text: string): boolean {
  return text.length < 255 && text.match(EMAIL)?.[0] === text;
}
