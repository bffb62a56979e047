import assert from 'node:assert';
import { simTest } from 'splitbrain/node-test'; // or splitbrain/vitest, /jest, /bun

async function client({ http, wait }) {
  await wait('500ms');
  const order = await http.post('shop', '/orders', 'book').catch(() => null);
  await wait('5s'); // virtual time; the faults have ended by now
  const { status, body } = await http.get('shop', '/orders');
  assert.equal(status, 200);
  if (order?.status === 201) assert(body.includes('book'), 'the shop lost an accepted order');
}

const services = { shop: { entry: new URL('./server.js', import.meta.url) } };
const faults = { profile: 'auto', until: '2s' };
simTest('orders', { services, clients: 1, client, faults, seeds: 50 }, (sim) => sim.run('8s'));
