const BUILT_STOCK = `import { call } from '../call.mjs';
export const stock = () => call('GET', 'http://store/stock');
`;
/** Maps each line to the same line of the source. */
const STOCK_MAP = { version: 3, sources: ['../source/stock.ts'], names: [], mappings: 'AAAA;AACA' };

/**
 * A service with one file for each route. `orders.ts` loses an order if it fails between its two
 * calls, and `report.mjs` reaches the store through a second service.
 */
export const PROJECT = {
  'call.mjs': `import { request } from 'node:http';
export const call = (method, url) => new Promise((resolve, reject) => {
  request(url, { method, agent: false }, (response) => response.resume().on('end', resolve))
    .on('error', reject)
    .end();
});
`,
  'api.mjs': `import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { order } from './orders.ts';
import { stock } from './dist/stock.js';
import { report } from './my reports/größe.mjs';
const greeting = readFileSync(new URL('greeting.md', import.meta.url));
const server = createServer(async ({ url }, response) => {
  await { order, stock, report }[url.slice(1)]().catch(() => (response.statusCode = 503));
  response.end(greeting);
}).listen(3000);
process.on('SIGTERM', () => server.close());
`,
  'orders.ts': `import { call } from './call.mjs';
import { enqueue } from './enqueue.mjs';
import { round } from './round.mjs';
export async function order(): Promise<void> {
  await call('POST', 'http://store/orders?total=' + round(1.5));
  await enqueue();
}
`,
  'enqueue.mjs': `import { call } from './call.mjs';
export function enqueue() {
  return new Promise((resolve) => setTimeout(() => resolve(call('POST', 'http://queue/orders')), 1));
}
`,
  'round.mjs': 'export const round = Math.round;\n',
  'source/stock.ts': BUILT_STOCK,
  'dist/stock.js': `${BUILT_STOCK}//# sourceMappingURL=stock.js.map\n`,
  'dist/stock.js.map': JSON.stringify(STOCK_MAP),
  'my reports/größe.mjs': `import { call } from '../call.mjs';
export const report = () => call('GET', 'http://reports:3000/sales');
`,
  'reports.mjs': `import { createServer } from 'node:http';
import { call } from './call.mjs';
import { warmUp } from './warm-up.mjs';
await warmUp();
const server = createServer(async (_, response) => {
  await call('GET', 'http://store/totals').catch(() => (response.statusCode = 503));
  response.end();
}).listen(3000);
process.on('SIGTERM', () => server.close());
`,
  'warm-up.mjs': `import { call } from './call.mjs';
export const warmUp = () => call('GET', 'http://store/warm').catch(() => null);
`,
  'greeting.md': 'Hello\n',
  'README.md': '# Shop\n',
  'package.json': '{ "type": "module" }\n',
  'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';
import { http } from 'splitbrain/services';
const mock = () => http({ '*': { status: 200 } });
export default simulation({
  name: 'shop',
  services: {
    api: { entry: './api.mjs' },
    reports: { entry: './reports.mjs' },
    store: mock(),
    queue: mock(),
  },
  async client({ http, wait }) {
    for (const route of ['order', 'stock', 'report', 'order', 'stock', 'report']) {
      await wait('100ms');
      await http.post('api', '/' + route, {}, { timeout: '500ms' }).catch(() => null);
    }
  },
  faults: { profile: 'auto', until: '1s' },
  checks: false,
  duration: '5s',
  invariants: {
    queued: ({ effects }) =>
      effects('store', 'POST /orders').length === effects('queue', 'POST /orders').length,
  },
});
`,
};
