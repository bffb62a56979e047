import { hash } from 'node:crypto';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';

import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';

import { escapeText as escapeMermaid } from '../../../src/report/export/mermaid.ts';
import { escapeMarkdown } from '../../../src/util/text/plain-text.ts';

let secrets: typeof import('../../../src/util/secrets/mask-secrets.ts');

beforeEach(async () => {
  vi.resetModules();
  secrets = await import('../../../src/util/secrets/mask-secrets.ts');
});

function mask(variables: Record<string, string>, text: string): string {
  secrets.addVariables(Object.entries(variables));
  return secrets.maskSecrets(text);
}

describe('what is a secret', () => {
  it.each([
    ['DB_PASSWORD', 'hunter2', '***'],
    ['clientSecret', 'not-a-real-one', '***'],
    ['JWT_KEY', 'supersecret', '***'],
    ['PASSPHRASE', 'four plain fake words', '***'],
    ['COSMOS_PRIMARY_KEY', 'MadeUp7Qx2Lk9Vb4Nz8Rt1Yw6Hs3Jd5Fg0Pc==', '***'],
    ['STREAM_KEY', 'madeup_4f9a1c7e2b8d6035a1f4c9e7', '***'],
    ['DB_USER', 'xkqjzhwmvbtrplfd', '***'],
    ['DB_NAME', 'mAdEuPqXzLkVbNzRtYwHs', '***'],
    ['LOGIN_MODE', 'x9$Kq!2m#Zp7&Lw4', '***'],
    ['HOOK_PATH', '/hooks/4f9a1c7e2b8d6035a1f4c9e7', '/hooks/***'],
    ['SEAL', '/MadeUp7Qx2/k9Vb4Nz8Rt1Yw6Hs3Jd5Fg0Pc==', '***'],
    ['BROKER', 'amqp://mq/4f9a1c7e2b8d6035a1f4c9e7', 'amqp://mq/***'],
    ['STRIPE', 'sk_test_0000fake0000fake', '***'],
    ['TENANT', '00000000-0000-4000-8000-00000000fa4e', '***'],
    ['DATABASE_URL', 'postgres://app:f%40ke-pw@db/shop2024', 'postgres://app:***@db/shop2024'],
    ['DATABASE_URL', 'postgres://postgres:postgres@db', 'postgres://postgres:***@db'],
    ['CACHE_URL', 'redis://:fake@cache:6379', 'redis://:***@cache:6379'],
    ['HOOK_URL', 'https://chat.test/services/T0FAKE000/x', 'https://chat.test/services/***/x'],
    [
      'MAPS_URL',
      'https://maps.test/v1?lang=en&key=fake-key',
      'https://maps.test/v1?lang=en&key=***',
    ],
    ['SENTRY_DSN', 'https://0fa4e0fa4e@sentry.test/1', 'https://***@sentry.test/1'],
    ['CONNECTION', 'Server=db;Password=fake-pw;', 'Server=db;Password=***;'],
    ['ACCOUNT', '{"id":"shop","private_key":"fake-pem"}', '{"id":"shop","private_key":"***"}'],
  ])('masks %s=%s', (name, value, expected) => {
    expect(mask({ [name]: value }, value)).toBe(expected);
  });

  it.each([
    ['PORT', '3000'],
    ['NODE_ENV', 'production'],
    ['POSTGRES_PASSWORD', 'postgres'],
    ['ADMIN_PASSWORD', '12345678'],
    ['USE_TOKEN', 'true'],
    ['TOKEN_TTL', '3600000ms'],
    ['TOKEN_URL', 'https://auth.test/oauth2/v1beta1/getAccessToken'],
    ['ROUTING_KEY', 'order.created'],
    ['PRIVATE_KEY', './keys/private.pem'],
    ['AWS_REGION', 'ap-southeast-2'],
    ['GOOGLE_CREDENTIALS', '/Users/Ada/shop/Key1.json'],
    ['HTTP_IDEMPOTENCY_KEY', 'Idempotency-Key'],
    ['STREAM_KEY', 'orders'],
    ['SASL_MECHANISM', 'SCRAM-SHA-256'],
    ['CLASS_NAME', 'Http2ServerRequest'],
    ['GROUP', 'orders-consumer-v2'],
  ])('keeps %s=%s', (name, value) => {
    const text = `${value} {"token":true,"timeUs":12345678}`;
    expect(mask({ [name]: value }, text)).toBe(text);
  });

  it('masks a word only next to a name that makes it a secret', () => {
    const variables = { SIGNING_KEY: 'postgres', DB_USER: 'postgres' };
    expect(mask(variables, JSON.stringify(variables))).toBe(
      '{"SIGNING_KEY":"***","DB_USER":"postgres"}',
    );
  });

  it('masks an item of a list, and a line of a key', () => {
    const variables = { API_KEYS: 'fake1111,fake2222', TLS_KEY: 'BEGIN\nZmFrZS1rZXk9\nEND' };
    expect(mask(variables, 'fake2222 ZmFrZS1rZXk9')).toBe('*** ***');
  });

  it('masks a password that is also a name only where it is labelled', () => {
    secrets.addPublicNames(['order-service1']);
    expect(mask({ PASSWORD: 'order-service' }, 'order-service1 password=order-service')).toBe(
      'order-service1 password=***',
    );
  });
});

describe('files', () => {
  const KEY = 'madeup5Hq8Zr2Lm7Xc4Vb9Nk1';

  async function maskAfterReading(file: string, content: string, text = content): Promise<string> {
    const { addFileSecrets } = await import('../../../src/util/secrets/secret-files.ts');
    addFileSecrets(file, Buffer.from(content));
    return secrets.maskSecrets(text);
  }

  const listIds = (count: number): string[] =>
    Array.from({ length: count }, (_, index) => hash('sha1', String(index)));

  // `@` is a generated value, and `%` a password that only its name gives away.
  it.each([
    ['config.json', '{"port":3000,"account":"@","db":{"password":"%"},"key":"item-17"}'],
    ['config.jsonc', "{\n// was @\napiKey: '%',\n}"],
    ['config.yaml', 'account: @\npassword: % # rotated\nauth:\n  mode: basic-login'],
    ['block.yaml', 'password: |\n  %\nhosts: [@]'],
    ['config.toml', '[db]\naccount = "@"\npassword = "%"'],
    ['app.properties', 'db.account=@\ndb.password=%'],
    ['config.xml', '<a id="@"><password>%</password></a>'],
    ['web.config', '<add key="DbPassword" value="%"/>'],
    ['users.csv', 'ann,@'],
    ['account', '@\n'],
    ['db_password.txt', '%\n'],
    ['key.pem', '-----BEGIN PRIVATE KEY-----\n@\n%\n-----END PRIVATE KEY-----'],
    ['en.json', '{"invalidToken":"Invalid token","cookie":"^0.7.1","secret":"${NAME}"}'],
    ['app.js', "const apiKey = '@';"],
  ])('masks %s', async (file, template) => {
    const fill = (key: string, password: string): string =>
      template.replace('@', key).replace('%', password);
    expect(await maskAfterReading(file, fill(KEY, 'hunter2x'))).toBe(fill('***', '***'));
  });

  it('masks the password of a URL in code, but not its constants', async () => {
    const code = `connect('mysql://app:fake-pw1@db'); const etag = '${KEY}';`;
    expect(await maskAfterReading('app.js', code)).toBe(code.replace('fake-pw1', '***'));
  });

  it('masks all of a large data set, also in other threads', async () => {
    const ids = listIds(30_000);
    const json = JSON.stringify([...ids.map((id) => ({ id })), { token: KEY }]);
    const text = `${ids[0]} ${ids.at(-1)} ${Buffer.from(KEY).toString('hex')}`;
    expect(await maskAfterReading('orders.json', json, text)).toBe('*** *** ***');
    const rules = structuredClone(secrets.listMaskingRules());
    secrets.forgetSecrets();
    secrets.addMaskingRules(rules);
    expect(secrets.maskSecrets(text)).toBe('*** *** ***');
  });

  it('masks thousands of tokens, and leaves other data as it is', async () => {
    const tokens = listIds(3_000);
    const rest = JSON.stringify([[...Buffer.from(tokens[0]!.slice(0, 6))], hash('sha1', 'other')]);
    const text = await maskAfterReading(
      'tokens.txt',
      tokens.join('\n'),
      `${tokens[2_999]} ${rest}`,
    );
    expect(text).toBe(`*** ${rest}`);
  });

  it('masks the encoded forms of each of thousands of tokens', async () => {
    const tokens = listIds(3_000);
    const forms = [
      btoa(`a:${tokens[1]}`),
      encodeURIComponent(btoa(`ab:${tokens[2]}`)),
      Buffer.from(tokens[3]).toString('hex'),
      inspect(Buffer.from(tokens[4])),
      JSON.stringify(Buffer.from(tokens[5])),
    ];
    const text = await maskAfterReading('tokens.txt', tokens.join('\n'), forms.join('\n'));
    for (const line of text.split('\n')) expect(line).toMatch(/^.{0,25}\*\*\*.{0,9}$/);
  });

  it('gives no fingerprint to a variable because of a file or a call', async () => {
    const { hasSecret } = await import('../../../src/util/secrets/fingerprint.ts');
    secrets.addSecrets(['fake-value']);
    expect(hasSecret(['ALIAS', 'fake-value'])).toBe(false);
    secrets.addVariables([['TOKEN', 'fake-value']]);
    expect(hasSecret(['ALIAS', 'fake-value'])).toBe(true);
  });
});

it('masks what looks generated in the shell, except places and the hash of a run', async () => {
  const { addShellSecrets } = await import('../../../src/util/secrets/shell-secrets.ts');
  const folder = mkdtempSync(join(tmpdir(), '0fa4e0fa4e0fa4e0'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmdirSync(folder);
  });
  const shell = { TENANT: 'madeup7Qx2Lk9Vb4Nz8', BUILD: folder, LAST_HASH: '1fa4e1fa4e1fa4e1' };
  for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
  addShellSecrets();
  secrets.keepReadable(shell.LAST_HASH);
  expect(secrets.maskData(shell)).toEqual({ ...shell, TENANT: '***' });
});

describe('the forms of a secret', () => {
  const secret = `Fake p&ss/<w>_"o'\\#é9`;
  const json = (text: string): string => JSON.stringify(text).slice(1, -1);

  it.each<[string, (text: string) => string]>([
    ['a URL', encodeURIComponent],
    ['a URL in a URL', (text) => encodeURIComponent(encodeURIComponent(text))],
    ['a form', (text) => new URLSearchParams({ a: text }).toString().slice(2)],
    ['JSON', json],
    ['JSON in JSON', (text) => json(json(text))],
    ['XML', (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')],
    ['CSV and SQL', (text) => text.replaceAll(/["']/g, '$&$&')],
    ['Markdown', escapeMarkdown],
    ['Mermaid', escapeMermaid],
    ['a log line', (text) => inspect(text).slice(1, -1)],
    ['lower case', (text) => text.toLowerCase()],
    ['wrapped text', (text) => text.replace(' ', '\n    ')],
    ['a logged Buffer', (text) => inspect(Buffer.from(text)).slice('<Buffer '.length, -1)],
    ['a Buffer in JSON', (text) => [...Buffer.from(text)].join()],
    ['hexadecimal', (text) => Buffer.from(text).toString('hex')],
  ])('is masked in %s', (_, encode) => {
    expect(mask({ SECRET: secret }, `"${encode(secret)}"`)).toBe('"***"');
  });

  it.each(['a', 'ab', 'abc'])('is masked in Basic authentication as %s', (user) => {
    const header = Buffer.from(`${user}:${secret}`).toString('base64');
    expect(mask({ SECRET: secret }, header)).toMatch(/^.{0,6}\*\*\*.{0,3}$/);
  });

  it('is masked wherever it is cut off', () => {
    const encoded = encodeURIComponent(secret);
    for (let length = 4; length < encoded.length; length += 1)
      expect(mask({ SECRET: secret }, `${encoded.slice(0, length)}...`)).toMatch(
        /^\*{3}[%\dA-F'_]*\./,
      );
    expect(mask({ TOKEN: 'fake0123456789abcdef' }, '"fake012345678"')).toBe('"***"');
  });

  it('is not confused with a word that it begins with', () => {
    expect(mask({ SECRET: 'notifications-secret' }, 'GET /notifications')).toBe(
      'GET /notifications',
    );
  });

  it('leaves JSON valid', () => {
    const value = '"fake-value"\\';
    expect(JSON.parse(mask({ SECRET: value }, JSON.stringify([value, '"'])))).toEqual([
      '"***"\\',
      '"',
    ]);
  });
});
