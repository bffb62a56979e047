// A fixed example of a unique field can be created only once, so each later write would conflict.

import { UniqueText } from './placeholders.ts';

const UNIQUE_NAME = /^(?:e-?mail(?:_?address)?|user_?name|login|handle|nickname|slug|name|title)$/i;
const CODE_NAME = /^(?:sku|code)$/i;
const DESCRIPTIVE_NAME = /^(?:name|title|description|price|discount)/i;
const LOGIN_PATH =
  /(?:log[-_]?in|sign[-_]?in|authenticate)(?:\/[a-z]+)?\/?$|\/(?:auth(?:entication)?|sessions?|(?:access[-_]?)?tokens?)\/?$/i;

/** Whether a request to this path presents an existing account. */
export function isLoginPath(path: string): boolean {
  return LOGIN_PATH.test(path);
}

/** A code is new only beside a description. Otherwise it selects a product or a coupon. */
export function isUsuallyUnique(name: string, siblings: readonly string[]): boolean {
  return (
    UNIQUE_NAME.test(name) ||
    (CODE_NAME.test(name) && siblings.some((sibling) => DESCRIPTIVE_NAME.test(sibling)))
  );
}

/** Puts the number at the end of the text, or before the `@` of an email address. */
export function toUniqueText(text: string): UniqueText {
  const at = text.lastIndexOf('@');
  return at > 0 ? new UniqueText(text.slice(0, at), text.slice(at)) : new UniqueText(text);
}
