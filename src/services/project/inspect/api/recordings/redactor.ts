import { getOrCreate, isOrdinaryText } from '../../../../../util/index.ts';
import { UniqueText } from '../placeholders.ts';
import { isLoginPath, toUniqueText } from '../unique-fields.ts';
import { listLeaves } from './response-values.ts';
import { isSecretName, isSecretValue } from './secret-values.ts';
import type { ApiRequest } from './select-requests.ts';
import type { Variables } from './variables.ts';

const EMAIL = /(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+/g;
const RESERVED_DOMAIN = /[@.](?:example\.(?:com|org|net)|test|example|invalid|localhost|local)$/i;
export const ACCOUNT_NAME = /^(?:user(?:_?name)?|login|e-?mail|identifier|name|role|type)$/i;

/** A recorded value that is never copied. It has no public fields, so that it cannot be printed. */
export class Hidden {
  readonly #name: string;
  readonly #value: unknown;

  constructor(name: string, value: unknown) {
    this.#name = name;
    this.#value = value;
  }

  /** @param compute Receives the name of the field and its recorded value. */
  reveal(compute: (name: string, value: unknown) => unknown): unknown {
    return compute(this.#name, this.#value);
  }
}

/** Replaces the secrets and email addresses of a recording, the same value always in the same way. */
export class Redactor {
  /** A secret may be repeated under a harmless name, such as `confirm`. */
  readonly #secrets = new Set<string>();
  /** Addresses at reserved domains, which belong to no person. */
  readonly #emails = new Map<string, string | UniqueText>();
  readonly #realEmails = new Map<string, UniqueText>();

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
      return isSecretValue(name, value) ? new Hidden(name, value) : value;
    if (isEmail(value) && !isSecretName(name)) return this.#replaceEmail(value);
    const isRepeated = this.#secrets.has(value) && !ACCOUNT_NAME.test(name);
    const hasAddress = (value.match(EMAIL) ?? []).some((email) => !RESERVED_DOMAIN.test(email));
    const isHidden =
      isRepeated || hasAddress || isSecretValue(name, value) || this.containsSecret(value);
    return isHidden ? new Hidden(name, value) : value;
  }

  /** Whether a value stands in for a real email address. */
  isReplacedEmail(value: unknown): boolean {
    return [...this.#realEmails.values()].includes(value as UniqueText);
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
    if (RESERVED_DOMAIN.test(email)) return this.#emails.get(email) ?? email;
    return getOrCreate(this.#realEmails, email, () => {
      const count = this.#realEmails.size + 1;
      return new UniqueText(count === 1 ? 'user' : `user${count}-`, '@example.com');
    });
  }
}

export function isEmail(text: string): boolean {
  return text.length < 255 && text.match(EMAIL)?.[0] === text;
}
