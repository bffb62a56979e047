// Decides which parts of an environment variable are secret. The rules are in
// docs/reference/environment.md.

import { isCode, listGenerated, UUID } from './generated-text.ts';

const SECRET_NAME =
  /secret|passw|passphrase|token|credential|(?:api|access|private|master|auth)key|(?:^|_)(?:pg|db)?(?:pass|requirepass|masterauth|pwd?|keys?|auth|authorization|bearer|jwt|private|salt|pepper|hmac|sig|signature|cookie|license|pin)(?:_|$)/;
/** Names of settings that describe a secret or only sound like one: `TOKEN_TTL`, `CACHE_KEY`. */
const SETTING_NAME =
  /_(?:path|file|dir|name|header|prefix|host|port|domain|user|username|email|env|type|mode|method|mechanism|provider|strategy|alg|algorithm|issuer|audience|scopes?|ttl|in|expiry|expiration|length|version|region|table|queue|topic)$|(?:^|_)(?:routing|partition|sort|primary|cache|lock|leader|queue|stream|idempotency)_key$/;
const ADDRESS =
  /\b([a-z][a-z\d+.-]{0,30}):\/\/(?:([^\s/@:]*)(?::([^\s/]*))?@)?[^\s/?#]*([^\s?#]*)/gi;
/** A parameter of a query string or a connection string, or a property in JSON. */
const PARAMETER = /(?<![\w-])([\w-]+)(?:=([^\s&;#]+)|"\s*:\s*"((?:\\.|[^"\\])*)")/g;
const HEADER = /^([A-Za-z][\w-]*): (.+)$/;
/** A secret in base64 may start with a slash too, but rarely with the name of a directory. */
const FILE_PATH = /^(?:\/[a-z\d_./-]+$|\.{1,2}\/|\/[A-Z]?[a-z]{2,12}\/|[A-Z]:\\)/;
const SWITCH = /^(?:true|false|yes|no|on|off|none)$/i;
/** Replaces a secret in a copy of a services file. */
export const SECRET_REFERENCE: RegExp = /^<secret:(\w+):([\da-f]+)>$/;
const URL_PASSWORD = /:\/\/[^\s/:@"'`]{0,256}:([^\s/"'`]{1,256})@/g;
const WORD_OR_NUMBER =
  /^(?:[A-Za-z][a-z]{0,11}|[A-Z]{1,12}|[\d.]{1,11}|\d+[a-z]{1,2}|[^A-Za-z\d]+)$/;

/**
 * Returns the value if it is a secret, and the secrets inside it. A name can add secrets, but what
 * looks generated is secret under any name.
 * @param guesses Whether to include values that merely resemble a code or mention a secret.
 */
export function findSecrets(name: string, value: string, guesses = true): string[] {
  if (SECRET_REFERENCE.test(value)) return [];
  const addresses = [...value.matchAll(ADDRESS)];
  const inParameters = [...value.matchAll(PARAMETER)].flatMap(([, key, plain, json]) =>
    listEncodings(plain ?? json!).flatMap((text) => findByName(key!, text, guesses)),
  );
  const [, header, headerValue] = HEADER.exec(value) ?? [];
  const isAddress = addresses[0]?.index === 0 || value.startsWith('jdbc:');
  const secrets = [
    ...(isAddress || /^[[{]\s*["{]/.test(value) ? [] : findByName(name, value, guesses)),
    ...addresses.flatMap(findInAddress).flatMap(listEncodings),
    ...inParameters,
    ...(header === undefined ? [] : findByName(header, headerValue!, false)),
    ...listGenerated(value),
  ];
  return [...new Set(secrets)].filter((secret) => secret !== '');
}

/** Whether a name makes any value a secret. */
export function isSecretName(name: string): boolean {
  const words = toWords(name);
  return SECRET_NAME.test(words) && !SETTING_NAME.test(words);
}

/** Lists the passwords of the URLs in any text, except those that a template fills in. */
export function listUrlPasswords(text: string): string[] {
  return [...text.matchAll(URL_PASSWORD)].flatMap(([, password]) =>
    /\$\{|\{\{/.test(password!) ? [] : listEncodings(password!),
  );
}

/** Returns `api_key` for `apiKey` and `api-key`. */
export function toWords(name: string): string {
  return name.replaceAll(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_').toLowerCase();
}

function findByName(name: string, value: string, guesses: boolean): string[] {
  if (FILE_PATH.test(value) || SWITCH.test(value)) return [];
  // A program may use one item of a list, one line of a key, or the part after `Bearer`.
  const parts = value.split(/\\n|[\s,;:@"]+/);
  if (isSecretName(name)) return [value, ...parts.filter(isToken)];
  if (!guesses || SETTING_NAME.test(toWords(name))) return [];
  return parts.filter((part) => part.length >= 12 && mayBeSecret(part));
}

function findInAddress([, scheme, user = '', password, path]: RegExpExecArray): string[] {
  // The path of a database's address is the name of the database.
  const segments = /^(?:http|ws)s?$/i.test(scheme!) ? path!.split('/') : [];
  return [password ?? '', ...[user, ...segments].filter(isToken)];
}

/** Returns a part of a URL as it is written, and as the program may decode it. */
function listEncodings(text: string): string[] {
  try {
    return [...new Set([text, decodeURIComponent(text)])];
  } catch {
    return [text];
  }
}

/** A wider test than `listGenerated`, which `SCRAM-SHA-256` and `db-secret` pass too. */
function mayBeSecret(text: string): boolean {
  const hasMixedRun = (text.match(/[a-z\d]{16,}/gi) ?? []).some(
    (run) => /\d/.test(run) && /[a-z]/i.test(run),
  );
  return hasMixedRun || isCode(text) || UUID.test(text) || /[-_]secret|secret[-_]/i.test(text);
}

/** Whether a text is unlike the words of a route, such as `sendMessage` and `v1beta1`. */
function isToken(text: string): boolean {
  if (text.length < 8 || /^(?:v\d[a-z\d]{0,8}|oauth2\D*)$/.test(text)) return false;
  const isMixed = /\d/.test(text) && /[a-z]/i.test(text);
  return isMixed || mayBeSecret(text) || /[A-Z]{4}|\d{12}|[a-z]{20}|(?:[a-z][A-Z].*){4}/.test(text);
}

/** Whether a secret could also be unrelated text in the output, as `postgres` and `123456` could. */
export function isOrdinaryText(secret: string): boolean {
  const isCompound = secret.length > 8 && /secret|pass|token|key/i.test(secret);
  return secret.length < 6 || (WORD_OR_NUMBER.test(secret) && !isCompound);
}

/** Whether a variable names something that output is about, such as a user or a database. */
export function isPublicName(name: string, value: string): boolean {
  const isName = /(?:USER|NAME|DB|DATABASE|HOST)$/.test(name) && /^[a-z_-]+$/.test(value);
  return isName && findSecrets(name, value, false).length === 0;
}
