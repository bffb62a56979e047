// Draws conclusions from the names in an API. Every conclusion is only a first guess, which a request tests.

import type { Method } from '../../project/index.ts';

interface Route {
  readonly method: Method;
  readonly route: string;
}

const VERB =
  /^(create|add|new|make|save|store|all|list|get|find|fetch|update|edit|delete|remove|destroy|by|id|api|v\d+)$/;
const LOGIN =
  /(log[-_]?in|sign[-_]?in|sessions?|(?<!refresh[-_]?)token|auth|authenticate|authentication)(\/(email|local|password))?\/?$/i;
const REGISTER =
  /(register|registration|sign[-_]?up|\/users?(\/(create|new|add))?|\/accounts?)(\/(email|local))?\/?$/i;
const SESSION =
  /(^|[/_-])(log[-_]?(in|out)|sign[-_]?(in|out)|\w*passwords?\w*|refresh\w*|revoke|tokens?|sessions?|2fa|mfa|otp|deactivate)([/_-]|$)/i;
const AUTH = /(^|\/)(auth|oauth2?|authentication)(\/|$)/i;
const OWN_USER = /\/(me|user|account|profile|self|current)\/?$/i;
const INFRASTRUCTURE =
  /(^|\/)(health\w*(-check)?|ready\w?|readiness|live(z|ness)?|ping|metrics|api-?docs?[^/]*|docs|doc(s|umentation)?[.-](json|yaml)|documentation|swagger[^/]*|openapi[^/]*|favicon\.ico|robots\.txt)(\/|$)/i;
const DESTRUCTIVE = /(^|[/_-])(reset|purge|truncate|clear|wipe|flush|shutdown|restart)([/_-]|$)/i;
const KEY = /^(no|nr|num|number|code|ref|reference|sku|slug|iban)$/;

export const PASSWORD = /pass(word|wd|phrase)|^(pass|pwd|client_?secret)$/i;
export const IDENTITY = /^(e-?mail(_?address)?|user_?name|login|identifier|phone(_?number)?)$/i;
export const ISSUED = /token$|csrf|xsrf/i;

export const CREDENTIAL_HEADER = /^(authorization|cookie)$|api-?key|(auth|access)-token/;
export const UNIQUE_HEADER = /idempotency|request-id/;

export function splitWords(name: string): string[] {
  const spaced = name.replaceAll(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();
  return spaced.match(/[a-z\d]+/g) ?? [];
}

/** Returns the same text for `userId`, `user_id` and `User-ID`. */
export function normalizeName(name: string): string {
  return splitWords(name).join('');
}

export function toSingular(word: string): string {
  if (/(mov|cook|calor)ies$/.test(word)) return word.slice(0, -1);
  return word
    .replace(/ies$/, 'y')
    .replace(/(ss|x|ch|sh|tus)es$/, '$1')
    .replace(/(?<![su])s$/, '');
}

export function toCamelCase(words: readonly string[]): string {
  return words
    .map((word, at) => (at === 0 ? word : word[0]!.toUpperCase() + word.slice(1)))
    .join('');
}

/** Lists the nouns of a route, the last first. */
export function listResources(route: string): string[] {
  return route
    .split('/')
    .filter((segment) => !segment.includes('{'))
    .map((segment) => splitWords(segment).filter((word) => !VERB.test(word)))
    .filter((words) => words.length > 0)
    .map((words) => toSingular(toCamelCase(words)))
    .reverse();
}

/** Returns `orderItem` for `/api/order-items/{id}` and for `/createOrderItem`. */
export function getResource(route: string): string {
  return listResources(route)[0] ?? '';
}

/** Returns `wallet` for `walletId`, `wallet_ids` and `wallets`, and '' for `id`. */
export function getSubject(field: string): string {
  const words = splitWords(field).filter((word) => !/^(x|ids?|uuids?|slug)$/.test(word));
  return toSingular(toCamelCase(words));
}

export function isIdName(field: string): boolean {
  return /^(ids?|uuids?)$/.test(splitWords(field).at(-1) ?? '');
}

/** Whether the name is that of an id, or of another value that identifies an item: `accountNo`. */
export function isKeyName(field: string): boolean {
  return isIdName(field) || KEY.test(splitWords(field).at(-1) ?? '');
}

export function endsWithParameter(route: string): boolean {
  return /\}\/?$/.test(route);
}

export function isLogin({ method, route }: Route): boolean {
  return method === 'post' && !route.includes('{') && LOGIN.test(route);
}

export function isRegistration({ method, route }: Route): boolean {
  return method === 'post' && !route.includes('{') && REGISTER.test(route);
}

export function isDeletion({ method, route }: Route): boolean {
  return method === 'delete' || splitWords(route).some((word) => /^(delete|remove)$/.test(word));
}

/** Whether two operations undo each other: `POST` and `DELETE` of a favorite, or like and unlike. */
export function areOpposites(one: Route, other: Route): boolean {
  if (!one.route.includes('{')) return false;
  const toPositive = ({ route }: Route): string => route.replace(/\/(un|dis)-?(?=[a-z])/, '/');
  if (one.route !== other.route) return toPositive(one) === toPositive(other);
  const methods = [one.method, other.method];
  const adds = methods.includes('post') || methods.includes('put');
  return !endsWithParameter(one.route) && methods.includes('delete') && adds;
}

/** Whether the operation can end the session that the clients share, or lock their account. */
export function affectsSession(operation: Route): boolean {
  const { method, route } = operation;
  if (isDeletion(operation) && (OWN_USER.test(route) || AUTH.test(route))) return true;
  if (method === 'get') return /(log|sign)[-_]?out|refresh/i.test(route);
  if (isRegistration(operation) || OWN_USER.test(route)) return false;
  return AUTH.test(route) || (SESSION.test(route) && !/\/sessions?\/\{/.test(route));
}

export function concernsUser({ route }: Route): boolean {
  return OWN_USER.test(route) || /\/(users?|accounts?|profiles?|members?)\b/i.test(route);
}

/** Health checks, metrics and documentation, which say nothing about the API. */
export function isInfrastructure({ method, route }: Route): boolean {
  return method === 'get' && INFRASTRUCTURE.test(route);
}

/** Whether the operation seems to erase or stop more than one item. */
export function isDestructive(operation: Route): boolean {
  return (
    DESTRUCTIVE.test(operation.route) &&
    !affectsSession(operation) &&
    !operation.route.includes('{')
  );
}
