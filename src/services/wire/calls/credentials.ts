// Masks the credentials that calls carry, because a program may also log them or put them in an error.
// @standard RFC 9110 and RFC 6265 (HTTP), RFC 7617 (Basic), RFC 4616 (SASL PLAIN)

import type { CallSink, HttpCall } from '../../../sim/index.ts';
import {
  addCredential,
  addSecrets,
  isSecretName,
  isWrittenInSource,
  listGenerated,
  listUrlPasswords,
} from '../../../util/index.ts';

/** A client's name for itself, such as `user-7`, or a counter, such as a fencing token. */
const NUMBERED = /^(?:[a-z]+[-_:])?\d{1,15}(?:[-_:]\d{1,15})*$/i;
/** The name of any other header or parameter is only a hint, so a short value does not count. */
const MIN_NAMED_LENGTH = 8;

export function addPassword(password: string | undefined): void {
  if (password !== undefined) addCredential('password', password);
}

/** The message is the identity, the user and the password, separated by null bytes. */
export function addPlainLogin(message: string): void {
  addPassword(message.split('\0').at(-1));
}

/** The headers of HTTP/2 include the metadata of gRPC. */
export function addRequestCredentials({ path, request }: HttpCall, sink: CallSink): void {
  const add = (name: string, value: string): void => {
    if (!NUMBERED.test(value))
      addCredential(name, value, () => sink.hasIssued(value) && !isWrittenInSource(value));
  };
  const addNamed = (name: string, value: string): void => {
    if (value.length < MIN_NAMED_LENGTH || !isSecretName(name)) return;
    // These are also the key of a store and the nonce of a WebSocket.
    if (!/^(?:keys?|sec-websocket-key)$/.test(name) || isWrittenInSource(value)) add(name, value);
  };
  addSecrets(listUrlPasswords(path));
  if (path.includes('?'))
    for (const [name, value] of new URLSearchParams(path.slice(path.indexOf('?'))))
      addNamed(name, value);
  for (const [name, value] of Object.entries(request?.headers ?? {})) {
    if (name === 'cookie') for (const cookie of listCookies(value)) add(...cookie);
    else if (/^(?:proxy-)?authorization$/.test(name))
      for (const credential of readAuthorization(value)) add(name, credential);
    else addNamed(name, value);
  }
}

/** A cookie that a server sets belongs to the run, unless the server's code spells it out. */
export function addResponseCredentials(headers: Readonly<Record<string, string>>): void {
  for (const [name, value] of listCookies(headers['set-cookie'] ?? ''))
    if (isWrittenInSource(value)) addCredential(name, value);
}

function listCookies(header: string): [name: string, value: string][] {
  return [...header.matchAll(/(?:^|[;,]) *([^\s=;,]+)="?([^\s;,"]+)/g)].map(([, name, value]) => [
    name!,
    value!,
  ]);
}

function readAuthorization(header: string): string[] {
  const [, scheme = '', rest = header] = /^(\S+) +(.*)$/.exec(header) ?? [];
  // Digest and the signatures of AWS have parameters.
  if (/=[^=]/.test(rest)) return listGenerated(rest.replaceAll('/', ' '));
  if (!/^basic$/i.test(scheme)) return [rest];
  const [user = '', ...password] = Buffer.from(rest, 'base64').toString().split(':');
  // Some APIs take their key as the user.
  return [rest, password.join(':') || user, ...listGenerated(user)];
}
