import { hash } from 'node:crypto';

import { expect, it } from 'vitest';

import { MongodbDecoder } from '../../../src/services/servers/mongodb/call-decoder.ts';
import { encodeResponse } from '../../../src/services/servers/mongodb/messages.ts';
import { MysqlDecoder } from '../../../src/services/servers/mysql/call-decoder.ts';
import { AmqpDecoder } from '../../../src/services/servers/rabbitmq/call-decoder.ts';
import { SmtpDecoder } from '../../../src/services/servers/smtp/call-decoder.ts';
import { ZookeeperDecoder } from '../../../src/services/servers/zookeeper/call-decoder.ts';
import { PREFACE } from '../../../src/services/wire/http2/frames.ts';
import { addFileSecrets, maskSecrets } from '../../../src/util/index.ts';
import { command, decode, int32, login, message } from './conversation.ts';

const sized = (text: string): string => int32(text.length) + text;
const short = (text: string): string => String.fromCharCode(text.length) + text;
const get = (header: string, path = '/'): string[] => [`GET ${path} HTTP/1.1\r\n${header}\r\n\r\n`];
const query = (sql: string): string[] => [...login, message('Q', `${sql}\0`)];

function callGrpc(path: string, metadata: object, body = ''): string[] {
  const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc' };
  const block = Object.entries({ ...headers, ...metadata })
    .map(([name, value]) => `\0${short(name)}${short(value)}`)
    .join('');
  const frame = (head: string, data: string): string =>
    int32(data.length).slice(1) + head + int32(1) + data;
  return [PREFACE.toString() + frame('\x01\x04', block) + frame('\0\x01', `\0${sized(body)}`)];
}

function logInToMysql(password: string): string[] {
  addFileSecrets('app.js', Buffer.from(`connect({ password: '${password}' })`));
  const once = hash('sha1', password, 'buffer');
  const salted = Buffer.concat([Buffer.alloc(20, 'splitbrain'), hash('sha1', once, 'buffer')]);
  const proof = hash('sha1', salted, 'buffer').map((byte, at) => byte ^ once[at]!);
  const body = `${'\0'.repeat(32)}ann\0${short(String.fromCharCode(...proof))}`;
  return [`${String.fromCharCode(body.length)}\0\0\x01${body}`];
}

function createMongodbUser(pwd: string): string[] {
  const body = new Map(Object.entries({ createUser: 'ann', pwd, $db: 'admin' }));
  // A request and a response have the same form.
  return [encodeResponse({ id: 0, isQuery: false }, 1, body).toString('latin1')];
}

const CASES = Object.entries({
  bearer: [(secret) => get(`Authorization: Bearer ${secret}`)],
  basic: [(secret) => get(`Proxy-Authorization: Basic ${btoa(`ann:${secret}`)}`)],
  cookie: [(secret) => get(`Cookie: theme=dark; sid=${secret}`)],
  header: [(secret) => get(`X-Api-Key: ${secret}`)],
  parameter: [(secret) => get('Host: a', `/?X-Amz-Signature=${secret}`)],
  url: [(secret) => get('Host: a', `http://ann:${secret}@a/`)],
  metadata: [(secret) => callGrpc('/a.B/C', { authorization: secret })],
  etcd: [
    (secret) => callGrpc('/etcdserverpb.Auth/Authenticate', {}, `\n\x03ann\x12${short(secret)}`),
  ],
  auth: [(secret) => [command('AUTH', secret)]],
  hello: [(secret) => [command('HELLO', '3', 'AUTH', 'ann', secret)]],
  migrate: [(secret) => [command('MIGRATE', 'b', '6379', 'k', '0', '9', 'AUTH2', 'ann', secret)]],
  config: [(secret) => [command('CONFIG', 'SET', 'requirepass', secret)]],
  acl: [(secret) => [command('ACL', 'SETUSER', 'ann', 'on', `>${secret}`)]],
  postgres: [(secret) => [login[0]!, message('R', int32(3)), message('p', `${secret}\0`)]],
  role: [(secret) => query(`alter role ann password '${secret}'`)],
  identified: [(secret) => query(`create user ann identified by '${secret}'`)],
  mysql: [logInToMysql, MysqlDecoder],
  mongodb: [createMongodbUser, MongodbDecoder],
  plain: [(secret) => [`AUTH PLAIN ${btoa(`\0ann\0${secret}`)}\r\n`], SmtpDecoder],
  smtp: [
    (secret) => ['AUTH LOGIN\r\n', '334 \r\n', 'YW5u\r\n', '334 \r\n', `${btoa(secret)}\r\n`],
    SmtpDecoder,
  ],
  amqp: [
    (secret) => {
      const startOk = `\0\n\0\v${int32(0)}${short('PLAIN')}${sized(`\0ann\0${secret}`)}${short('en')}`;
      return [`\x01\0\0${sized(startOk)}\xce`];
    },
    AmqpDecoder,
  ],
  zookeeper: [
    (secret) => [
      sized('session') +
        sized(int32(-4) + int32(100) + int32(0) + sized('digest') + sized(`ann:${secret}`)),
    ],
    ZookeeperDecoder,
  ],
} satisfies Record<string, [(secret: string) => string[], unknown?]>);

it.each(CASES)('masks the credential of %s from then on', (name, [toTurns, Decoder]) => {
  const secret = `${name}-made-up`;
  decode(toTurns(secret), Infinity, Decoder && ((sink) => new Decoder(sink)));
  expect(maskSecrets(`rejected ${secret}`)).toBe('rejected ***');
});

it('masks the key and the signature of a request to AWS', () => {
  const text = `AWS4-HMAC-SHA256 Credential=AKIAMADEUP0MADEUP0XY/20270101/eu/s3, Signature=${hash('sha256', 'aws')}`;
  decode(get(`Authorization: ${text}`));
  expect(maskSecrets(text)).toBe('AWS4-HMAC-SHA256 Credential=***/20270101/eu/s3, Signature=***');
});

it('keeps the keys, counters and IDs of a run readable', () => {
  const id = hash('md5', 'request');
  const headers = `Authorization: Bearer user-7\r\nX-Fencing-Token: 123456789012\r\nIdempotency-Key: ${id}`;
  const [request] = get(headers, '/?key=stock-of-apples');
  decode([request!]);
  expect(maskSecrets(request!)).toBe(request);
});
