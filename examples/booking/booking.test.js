import { simTest } from 'splitbrain/node-test'; // or splitbrain/vitest, /jest, /bun
import { http } from 'splitbrain/services';

const services = {
  api: { entry: new URL('./server.js', import.meta.url), dependsOn: ['payments'] },
  payments: http({ 'POST /charges': { status: 201 } }),
};
const checks = { 'requests-linearizable': true };

simTest(
  'booking',
  { services, client: ({ http }) => http.post('api', '/seats/7'), checks, seeds: 10 },
  (sim) => sim.run('1s'),
);
