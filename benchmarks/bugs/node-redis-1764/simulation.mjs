import { redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { mail, posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    redis: redis({ persistence: 'always' }),
    mail: mail(),
    api: { entry: 'api.cjs' },
    worker: { entry: 'worker.cjs' },
  },
  ...posts('/messages'),
  invariants: {
    // Redis drops the messages for a disconnected subscriber, so only later ones must arrive.
    'a new message is delivered': {
      async eventually({ http, requests }) {
        await http.post('api', '/messages', 'last', { timeout: '5s' }).catch(() => {});
        return requests('mail', 'POST /mails').some(({ body }) => body === 'last');
      },
    },
  },
});
