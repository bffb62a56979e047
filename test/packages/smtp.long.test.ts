import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { smtp, type SmtpOptions } from '../../src/api/services.ts';
import { getOutcome } from '../../src/scenario/run/run-result.ts';
import type { SimulationDefinition } from '../../src/services/define/define-simulation.ts';
import type { Row } from '../../src/services/queries/queries.ts';
import { matchMessage } from '../message.ts';
import { runServices } from '../services/define/run-services.ts';

const entry = join(import.meta.dirname, 'programs', 'send-mail.cjs');
const HELLO = { from: 'shop@example.com', to: 'ann@example.com', subject: 'Hi', text: 'Hello' };

interface Sending extends Pick<SimulationDefinition, 'faults'> {
  readonly server?: SmtpOptions;
  readonly transport?: object;
  readonly messages?: readonly object[];
  readonly attempts?: number;
}

/** Makes a service send mail for one client request, and returns what an invariant then reads. */
async function send({ server, transport = {}, messages = [HELLO], attempts, faults }: Sending) {
  const seen = { outcomes: [] as unknown, mail: [] as Row[] };
  const result = await runServices({
    services: { mail: smtp(server), api: { entry, argv: [JSON.stringify(transport)] } },
    async client({ http, wait }) {
      await wait('100ms');
      seen.outcomes = (await http.post('api', '/', { messages, attempts })).body;
    },
    invariants: {
      read: {
        after: '1s',
        async atEnd(context) {
          seen.mail = await context.messages('mail');
          return true;
        },
      },
    },
    duration: '5s',
    ...(faults && { faults }),
  });
  const violations = result.properties.filter(({ verdict }) => verdict === 'violated');
  return { ...seen, result, violations };
}

test('messages arrive as nodemailer was given them', async () => {
  const contents = [
    { subject: 'A subject that is folded. '.repeat(5).trim(), text: '.\n..two\n.one\n\nend' },
    {
      subject: 'Grüße, a_b = 5?',
      text: `${'Köln = 1 '.repeat(30)}!`,
      html: '<a href="?a=1">é</a>',
    },
    { subject: '订单已确认😀'.repeat(9), text: '订单已确认😀'.repeat(9_000) },
  ];
  const attachments = [{ filename: 'räkning.bin', content: 'AP8=', encoding: 'base64' }];
  const copies = { from: 'Shop <a@b.org>', cc: 'Bob <bob@b.org>', bcc: 'eve@b.org', attachments };
  const { mail } = await send({
    transport: { pool: true, maxConnections: 1 },
    messages: [...contents, copies].map((content) => ({ ...HELLO, ...content })),
  });
  expect(mail).toMatchObject([
    ...contents,
    {
      from: 'a@b.org',
      to: ['ann@example.com', 'bob@b.org', 'eve@b.org'],
      text: 'Hello',
      headers: { from: 'Shop <a@b.org>' },
      attachments: [{ filename: 'räkning.bin', content: Buffer.from([0, 255]) }],
    },
  ]);
});

const server = { user: 'shop', password: 'sécret' };
const auth = { user: 'shop', pass: 'sécret' };

test.each<[string, Sending, string | number]>([
  ['without TLS', { transport: { ignoreTLS: true } }, 'sent'],
  ['with STARTTLS', { transport: { port: 587, requireTLS: true } }, 'sent'],
  ['with TLS', { server, transport: { port: 465, secure: true, auth } }, 'sent'],
  ['with any login', { transport: { auth } }, 'sent'],
  ['with AUTH PLAIN', { server, transport: { auth } }, 'sent'],
  ['with AUTH LOGIN', { server, transport: { auth, authMethod: 'LOGIN' } }, 'sent'],
  ['with a wrong password', { server, transport: { auth: { ...auth, pass: 'x' } } }, 535],
  ['with a wrong user', { server, transport: { auth: { ...auth, user: 'x' } } }, 535],
  ['without the required login', { server }, 530],
])('sending %s', async (_, sending, outcome) => {
  const { outcomes, mail, result } = await send(sending);
  expect(outcomes).toEqual([outcome]);
  expect(mail).toHaveLength(outcome === 'sent' ? 1 : 0);
  expect(result.unsupported).toEqual([]);
});

test.each([
  [{ port: 8025 }, matchMessage('port 8025', 'messages()')],
  [{ secure: true }, matchMessage('TLS', 'secure: false', '465')],
  [{ auth, authMethod: 'CRAM-MD5' }, matchMessage('AUTH CRAM-MD5')],
])('%j makes the run inconclusive', async (transport, message) => {
  const { result } = await send({ transport });
  expect(getOutcome(result.properties)).toBe('inconclusive');
  expect(result.unsupported).toMatchObject([{ message }]);
});

describe('a retry after the reply to a message is lost', () => {
  const when = { request: 'message *', on: 'answered' as const };
  const retry: Sending = {
    transport: { socketTimeout: 500 },
    messages: [{ ...HELLO, html: '<p>Hello</p>' }],
    attempts: 2,
    faults: [{ id: 'f1', kind: 'isolate', target: 'mail', when, for: '600ms' }],
  };

  test.each<[string, Sending]>([
    ['a timeout', {}],
    ['a reset', { faults: [{ id: 'f1', kind: 'reset-connection', when }] }],
  ])('delivers it twice after %s, which the built-in check reports', async (_, change) => {
    const { mail, violations } = await send({ ...retry, ...change });
    expect(mail).toMatchObject([{ subject: 'Hi' }, { subject: 'Hi' }]);
    expect(violations).toMatchObject([{ name: 'no-duplicate-side-effects' }]);
  });

  test.each<[string, Sending]>([
    ['with the same Message-ID', { messages: [{ ...HELLO, messageId: '<1@example.com>' }] }],
    ['with safeToRepeat', { server: { safeToRepeat: true } }],
  ])('is accepted %s', async (_, change) => {
    const { mail, violations } = await send({ ...retry, ...change });
    expect(mail).toHaveLength(2);
    expect(violations).toEqual([]);
  });
});

test('a message that is sent twice on purpose is not a duplicate', async () => {
  const { mail, violations } = await send({ messages: [HELLO, HELLO] });
  expect(mail).toHaveLength(2);
  expect(violations).toEqual([]);
});

test('accepted mail survives a power loss', async () => {
  const faults = [{ id: 'f1', kind: 'power-loss' as const, target: 'mail', at: '1s', for: '1s' }];
  expect((await send({ faults })).mail).toMatchObject([{ subject: 'Hi' }]);
});
