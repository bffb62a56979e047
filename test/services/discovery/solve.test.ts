import { expect, it } from 'vitest';

import { explainFailure } from '../../../src/services/discovery/diagnose.ts';
import { listEndpoints } from '../../../src/services/discovery/endpoints.ts';
import { Links } from '../../../src/services/discovery/learn/links.ts';
import { Sender, type Attempt } from '../../../src/services/discovery/learn/sender.ts';
import { solve } from '../../../src/services/discovery/learn/solve.ts';
import {
  NO_OUTCOME,
  type Outcome,
  type SentRequest,
} from '../../../src/services/discovery/sessions/session.ts';

const LOGGED_IN = { isLoggedIn: true, variables: [] };

/** Learns `POST path` from a handler, with `data` as the result of `setup`. */
function learn(
  path: string,
  data: unknown,
  handle: (request: SentRequest) => Partial<Outcome>,
): Promise<Attempt> {
  const session = {
    send: (request: SentRequest) => Promise.resolve({ ...NO_OUTCOME, ...handle(request) }),
    wait: () => Promise.resolve(),
  };
  const sender = new Sender(session, {}, data);
  const links = new Links(sender, { templates: [], provide: () => Promise.resolve() });
  const [endpoint] = listEndpoints([{ method: 'post', path }], []);
  return solve(endpoint!, { sender, links }, (template) => sender.send(template));
}

it('does not hide the token header of `setup` behind a guess in the body', async () => {
  const data = { auth: { headers: { 'X-CSRF-Token': 'issued' } } };
  const { values, outcome } = await learn('/notes', data, ({ body, headers }) => {
    const { _csrf = headers['x-csrf-token'], title } = (body ?? {}) as Record<string, unknown>;
    const reads = ['_csrf', 'title'].map((name) => ({ place: 'body' as const, path: [name] }));
    if (_csrf !== 'issued') return { status: 403, reads: reads.slice(0, 1) };
    return title === undefined ? { status: 422, reads } : { status: 201, isAccepted: true, reads };
  });
  expect(outcome.status).toBe(201);
  expect(Object.keys(values.body as object)).toEqual(['title']);
});

it('keeps the headers of `setup` when a request fails for another reason', async () => {
  const data = { auth: { headers: { 'X-CSRF-Token': 'issued' } } };
  const { outcome } = await learn('/notes', data, ({ headers }) => ({
    status: headers['x-csrf-token'] === 'issued' ? 404 : 500,
    reads: [{ place: 'header', path: ['x-csrf-token'] }],
  }));
  expect(outcome.status).toBe(404);
});

it('asks for an item only if `setup` did not return its id', async () => {
  const explain = async (data: unknown): Promise<string> =>
    explainFailure(
      await learn('/shelves/{shelfId}/books', data, () => ({ status: 400 })),
      LOGGED_IN,
    );
  expect(await explain({})).toMatch(/^No item was found/);
  expect(await explain({ shelfId: 7 })).toMatch(/^The request was refused/);
});

it('does not take the target of a redirect for a missing role', async () => {
  const attempt = await learn('/notes', {}, () => ({
    status: 302,
    headers: { location: '/admin/login' },
    body: 'Found. Redirecting to /admin/login',
  }));
  const explanation = explainFailure(attempt, LOGGED_IN);
  expect(explanation).toContain('credentials');
  expect(explanation).not.toContain('role');
});

it.for([
  ['stops the request at once', 500, false],
  ['leads to another route', 404, false],
  ['fails after the handler', 400, true],
] as const)('leaves out an invented field that %s', async ([, status, isLate]) => {
  const { values, outcome } = await learn('/notes', {}, ({ body = {} }) => {
    const reads = ['themeName', 'text'].map((name) => ({ place: 'body' as const, path: [name] }));
    if ('themeName' in body) return { status, reads: isLate ? reads : reads.slice(0, 1) };
    return 'text' in body ? { status: 201, isAccepted: true, reads } : { status: 400, reads };
  });
  expect([outcome.status, Object.keys(values.body as object)]).toEqual([201, ['text']]);
});
