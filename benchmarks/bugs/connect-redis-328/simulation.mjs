import assert from 'node:assert/strict';
import { http, redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { users } from '../../common/workloads.mjs';

const cookies = new WeakMap();

/** A user signs in, adds some items to the cart, and signs out. */
async function click(user, name) {
  const cookie = cookies.get(user);
  if (cookie === undefined) {
    const { status, headers } = await user.http.post('api', '/login', name);
    if (status === 200) cookies.set(user, String(headers['set-cookie']).split(';')[0]);
  } else if (Math.random() < 0.7) {
    await user.http.post('api', '/cart', name, { headers: { cookie } });
  } else {
    cookies.delete(user);
    await user.http.post('api', '/logout', name, { headers: { cookie } });
  }
}

export default bugSimulation(import.meta.url, {
  services: {
    redis: redis({ persistence: 'always' }),
    catalog: http({ 'GET /price': { status: 200, body: { price: 5 } } }),
    api: { entry: 'api.cjs' },
  },
  ...users(click),
  invariants: {
    async 'a logout ends the session'({ http, responses }) {
      for (const { request } of responses('POST /logout').filter(({ ok }) => ok)) {
        const { status } = await http.get('api', '/cart', {
          headers: { cookie: request.headers.cookie },
        });
        assert.ok(status !== 200, `still signed in after the logout ${request.body}`);
      }
    },
  },
});
