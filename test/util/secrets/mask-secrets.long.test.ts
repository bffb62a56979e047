import { inspect } from 'node:util';

import { beforeEach, describe, expect, it, vi } from 'vitest';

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
