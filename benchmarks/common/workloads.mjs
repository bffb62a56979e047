// The clients and invariants that the bugs share. Spread a workload into `bugSimulation`.
import assert from 'node:assert/strict';
import { http } from 'splitbrain/services';

import { DURATION_MS, UNTIL_MS } from './simulation.mjs';

/** The mock that `send-mail.cjs` calls. Name it `mail`. */
export const mail = () => http({ 'POST /mails': { status: 202 } });

/**
 * Three users who call `send(context, uniqueName)` at random times, without waiting for the
 * previous response: about once a second while faults start, and rarely after that.
 */
export function users(send) {
  async function client(context) {
    for (let count = 1, elapsedMs = 0; ; count += 1) {
      const pauseMs = Math.ceil(Math.random() * (elapsedMs < UNTIL_MS ? 2000 : 20_000));
      elapsedMs += pauseMs;
      if (elapsedMs >= DURATION_MS) return;
      await context.wait(pauseMs);
      // A request may fail during a fault. The invariants check the accepted ones.
      send(context, `${context.id}-${count}`).catch(() => {});
    }
  }
  return { clients: 3, client };
}

/** Users who post unique names to a path of the service `api`. */
export const posts = (path) => users(({ http }, name) => http.post('api', path, name));

function assertNoneMissing(responses, present) {
  const accepted = responses.filter(({ ok }) => ok).map(({ request }) => request.body);
  const missing = accepted.filter((name) => !present.includes(name));
  assert.ok(missing.length === 0, `missing: ${missing.join(', ')}`);
}

/** Every job that `POST /jobs` accepts must reach the service `mail`. */
export const jobs = {
  ...posts('/jobs'),
  invariants: {
    'every accepted job is done': {
      eventually: ({ responses, requests }) =>
        assertNoneMissing(
          responses('POST /jobs'),
          requests('mail', 'POST /mails').map(({ body }) => body),
        ),
      within: '2m',
    },
  },
};

/** `GET /items` must list every item that `POST /items` has accepted. */
export const items = {
  ...posts('/items'),
  invariants: {
    'every accepted item is listed': {
      async eventually({ http, responses }) {
        const { status, body } = await http
          .get('api', '/items', { timeout: '5s' })
          .catch((error) => ({ body: error.message }));
        assert.ok(status === 200, `the service does not recover: ${JSON.stringify(body)}`);
        assertNoneMissing(responses('POST /items'), body);
      },
      within: '2m',
    },
  },
};
