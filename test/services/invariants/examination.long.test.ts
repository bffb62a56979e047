import assert, { equal } from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';

import { beforeAll, expect, test } from 'vitest';

import { http as mock } from '../../../src/api/services.ts';
import type {
  ClientResponse,
  InvariantCheck,
} from '../../../src/services/spec/invariant-options.ts';
import type { PropertyResult } from '../../../src/scenario/run/run-result.ts';
import { runServices } from '../define/run-services.ts';
import { createShop, orderOnce } from './shop.ts';

// Every order succeeds, every refund is rejected, and no email is sent.
const ORDERS = 'POST /orders';
const REFUNDS = 'POST /refunds';

const isOk = ({ ok }: ClientResponse): boolean => ok;
const hasId = async ({ body }: ClientResponse): Promise<boolean> => body.id > 0;
const checkId = ({ body }: ClientResponse): void => assert.ok(body.id > 0);

const EMPTY: Record<string, InvariantCheck> = {
  'a loop over the successes': ({ responses }) => {
    for (const { body } of responses(REFUNDS).filter(isOk)) assert.ok(body.total > 0);
  },
  'a loop that skips the failures': ({ responses }) => {
    for (const { ok, body: refund } of responses(REFUNDS)) if (ok) assert.ok(refund.total > 0);
  },
  'an indexed loop': ({ responses }) => {
    const refunds = responses(REFUNDS).filter(({ status }) => status === 201);
    for (let at = 0; at < refunds.length; at += 1) assert.ok(refunds[at]!.body.total > 0);
  },
  'a loop after a lookup table': ({ responses }) => {
    const ids = new Set(responses(ORDERS).map(({ body }) => body.id));
    for (const { body } of responses(REFUNDS).filter(isOk)) assert.ok(ids.has(body.id));
  },
  'a conditional throw': ({ responses }) => {
    for (const { body } of responses(REFUNDS).filter(isOk)) if (!body.id) throw new Error('no id');
  },
  'forEach with a helper': ({ responses }) => responses(REFUNDS).filter(isOk).forEach(checkId),
  'every of a selection': ({ responses }) =>
    responses(ORDERS)
      .filter(({ status }) => status === 409)
      .every(({ body }) => body.error),
  'every of no effects': ({ effects }) => effects('mail').every(({ body }) => body.to),
  'a mapping of no effects': async ({ effects }) => {
    await Promise.all(effects('mail').map(async ({ body }) => assert.ok(body.to)));
  },
  'an empty list in data': ({ data }) => {
    for (const id of data.none) assert.ok(id > 0);
  },
  'an empty list in a body': async ({ http }) => {
    for (const review of (await http.get('api', '/reviews')).body as []) assert.ok(review);
  },
  'no return before every': ({ responses }) => {
    responses(ORDERS).every(({ body }) => body.id > 0);
  },
  async 'no return before a comparison'({ http }) {
    const { status } = await http.get('api', '/');
    void (status === 200);
  },
  'a return from a forEach callback': ({ responses }) =>
    responses(ORDERS).forEach(({ body }) => {
      if (body.id > 0) return false;
    }),
  'no return before isDeepStrictEqual': ({ responses }) => {
    isDeepStrictEqual(responses(ORDERS).length, 0);
  },
  'no return before Object.is': ({ responses }) => {
    Object.is(responses(ORDERS).length, 0);
  },
  'no code': () => {},
  'a count of distinct items': ({ effects }) => {
    const addresses = effects('mail').map(({ body }) => body.to[0]);
    assert.equal(new Set(addresses).size, addresses.length);
  },
  'two equal counts': ({ effects, requests }) => effects('mail').length === requests('mail').length,
  'a sum of no items': ({ effects }) =>
    effects('mail').reduce((sum, { body }) => sum + body.size, 0) >= 0,
  'at most one of no items': ({ effects }) => effects('mail').length <= 1,
  'a search in no items': ({ effects }) => !effects('mail').some(({ body }) => body.to !== 'ada'),
  'a loop over a copy': ({ effects }) => {
    for (const { body } of [...effects('mail')]) assert.equal(body.to, 'ada');
  },
  'an indexed loop over no items': ({ effects }) => {
    const mails = effects('mail');
    for (let at = 0; at < mails.length; at += 1) assert.equal(mails[at]!.body.to, 'ada');
  },
  'a loop that collects no items': ({ effects }) => {
    const addresses: unknown[] = [];
    for (const { body } of effects('mail')) addresses.push(body.to);
    expect(new Set(addresses).size).toBe(addresses.length);
  },
  'a loop that asserts and collects': ({ effects }) => {
    const addresses: unknown[] = [];
    for (const { body } of effects('mail')) {
      assert.equal(body.to, 'ada');
      addresses.push(body.to);
    }
  },
  'a loop that asserts after one that collects': ({ effects, requests }) => {
    const addresses: unknown[] = [];
    for (const { body } of requests('mail')) addresses.push(body.to);
    for (const { body } of effects('mail')) assert.equal(body.to, addresses.length);
  },
  'a loop that skips the correct items': ({ effects }) => {
    for (const { body } of effects('mail')) {
      if (body.to === 'ada') continue;
      assert.fail(body.to);
    }
  },
  'a variable with the name of an assertion': ({ responses }) => {
    const should = responses(ORDERS).length > 1;
    if (should) console.warn('too many orders');
  },
  'a warning in place of an assertion': ({ responses }) => {
    const shouldWarn = responses(ORDERS).length > 1;
    if (shouldWarn) console.warn('too many orders');
  },
};

const MISTAKEN: Record<string, InvariantCheck> = {
  'an async callback of every': ({ responses }) =>
    [...responses(ORDERS)].every(async ({ body }) => body.id < 0),
  'an async helper in some': ({ responses }) => responses(ORDERS).some(hasId),
  'an await in forEach': ({ responses, wait }) => {
    responses(ORDERS).forEach(async () => {
      await wait('1s');
      assert.fail();
    });
  },
  'a wait without await': ({ wait }) => {
    void wait('1s');
    return true;
  },
};

const CORRECT: Record<string, InvariantCheck> = {
  'a returned isDeepStrictEqual': ({ responses }) => isDeepStrictEqual(responses(ORDERS).length, 1),
  'a throw': ({ responses }) => {
    for (const { body } of responses(ORDERS)) if (!body.id) throw new Error('no id');
  },
  'a helper that asserts': ({ responses }) => {
    checkId(responses(ORDERS)[0]!);
  },
  'a helper in forEach': ({ responses }) => responses(ORDERS).forEach(checkId),
  'a named import': ({ responses }) => {
    equal(responses(ORDERS).length, 1);
  },
  'a getter of Chai': ({ responses }) => {
    void expect(responses(ORDERS).length > 0).to.be.true;
  },
  'a message in some cases': ({ responses }) => {
    if (!responses(ORDERS).every(isOk)) return 'an order failed';
  },
  'all are rejected': ({ responses }) => responses(REFUNDS).every(({ ok }) => !ok),
  'a body in a message': ({ responses }) => {
    for (const { ok, body } of responses(REFUNDS)) if (ok) throw new Error(body.id);
  },
  'the body of another response': async ({ responses, http }) => {
    assert.ok(!responses(REFUNDS).some(isOk));
    assert.deepEqual((await http.get('api', '/reviews')).body, []);
  },
  'the body of a rejection': ({ responses }) => {
    for (const { body } of responses(REFUNDS)) assert.deepEqual(body, { error: 'too late' });
  },
  'a loop over violations': ({ responses }) => {
    for (const { path } of responses(REFUNDS).filter(isOk)) assert.fail(path);
  },
  'a loop that collects violations': ({ effects }) => {
    const problems: string[] = [];
    for (const mail of effects('mail')) {
      const { to } = mail.body;
      problems.push(`a mail went to ${to}`);
    }
    assert.deepEqual(problems, []);
  },
  'a comparison with an empty list': ({ responses, effects }) => {
    assert.deepEqual(responses(REFUNDS).filter(isOk), []);
    expect(effects('mail')).toStrictEqual([]);
  },
  'a count': ({ effects }) => effects('mail').length === 0,
  'the ids of no violations': ({ effects }) => {
    assert.deepEqual(
      effects('mail').map(({ body }) => body.id),
      [],
    );
  },
  'the first of no violations': ({ effects }) => {
    const [mail] = effects('mail');
    assert.ok(!mail);
  },
  'a message about the first violation': ({ effects }) => {
    const mails = effects('mail');
    if (mails.length > 0) return `a mail went to ${mails[0]!.body.to}`;
  },
  'a limit on a selection': ({ responses }) =>
    responses(ORDERS).filter(({ ok }) => !ok).length <= 3,
  'a wait until a list is empty': async ({ http, wait }) => {
    while (((await http.get('api', '/reviews')).body as []).length > 0) await wait('1s');
    return true;
  },
  'a missing first item': ({ effects, data }) => {
    for (const id of data.ids) {
      const [mail] = effects('mail').filter(({ body }) => body.id === id);
      assert.equal(mail, undefined);
    }
  },
  'one of two loops': ({ responses }) => {
    for (const order of responses(ORDERS)) checkId(order);
    for (const refund of responses(REFUNDS).filter(isOk)) checkId(refund);
  },
  'an object in data': ({ data }) => data.users.includes(data.owner),
  'a wait as a time limit': async ({ http, wait }) => {
    assert.ok(await Promise.race([http.get('api', '/'), wait('5s')]));
  },
};

const OTHERS = {
  'sometimes, of no items': {
    sometimes: (({ effects }) => effects('mail').every(({ body }) => body.to)) as InvariantCheck,
  },
  'sometimes, without a matcher': {
    sometimes: (({ responses }) => {
      expect(responses(ORDERS).length === 2);
    }) as InvariantCheck,
  },
  'sometimes, without a result': {
    sometimes: (({ responses }) => {
      const expected = 2;
      if (responses(ORDERS).length === expected) return true;
    }) as InvariantCheck,
  },
};

let results: Map<string, PropertyResult>;

beforeAll(async () => {
  const { services, duration } = createShop();
  const owner = { id: 1 };
  const { properties } = await runServices({
    services: { ...services, mail: mock({ 'POST /mails': { status: 202 } }) },
    duration,
    setup: () => ({ none: [], ids: [1], owner, users: [owner] }),
    async client(client) {
      await orderOnce(client);
      await client.http.post('api', '/refunds');
    },
    invariants: { ...EMPTY, ...MISTAKEN, ...CORRECT, ...OTHERS },
  });
  results = new Map(properties.map((property) => [property.name, property]));
});

test.for(Object.keys(EMPTY))('is not exercised with %s', (name) => {
  expect(results.get(name)).toMatchObject({ verdict: 'vacuous' });
});

test.for(Object.keys(MISTAKEN))('is inconclusive with %s', (name) => {
  const sentence = expect.stringContaining('`await`');
  expect(results.get(name)).toMatchObject({ verdict: 'inconclusive', sentence });
});

test.for(Object.keys(CORRECT))('passes with %s', (name) => {
  expect(results.get(name)).toMatchObject({ verdict: 'holds', sentence: '' });
});

test('names the call that had nothing to check', () => {
  expect(results.get('a loop over the successes')!.sentence).toContain(`responses('${REFUNDS}')`);
});

test('does not count a `sometimes` check that found nothing', () => {
  expect(results.get('sometimes, of no items')!.notJudged).toBeDefined();
  expect(results.get('sometimes, without a matcher')!.verdict).toBe('inconclusive');
  expect(results.get('sometimes, without a result')!.verdict).toBe('inconclusive');
});

test('fails with console.assert', async () => {
  const { properties } = await runServices({
    ...createShop(),
    client: orderOnce,
    invariants: {
      holds: ({ responses }) => console.assert(responses(ORDERS).length === 1),
      fails: ({ responses }) => console.assert(responses(ORDERS).length === 2, 'not %d', 2),
    },
  });
  expect(properties.slice(0, 2)).toMatchObject([
    { verdict: 'holds' },
    { verdict: 'violated', sentence: expect.stringContaining('not 2') },
  ]);
});

test('quotes a watched value as the plain value', async () => {
  const { properties } = await runServices({
    ...createShop(),
    client: orderOnce,
    invariants: { differs: ({ responses }) => assert.deepEqual(responses(ORDERS)[0]!.body, {}) },
  });
  const text = JSON.stringify(properties[0]);
  expect(text).toContain('{ id: 1 }');
  expect(text).not.toContain('Proxy');
});
