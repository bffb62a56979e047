// The services with a bug in both variants, and a correct one, with the two checks on.
import { mongodb } from 'splitbrain/services';

import { catalogue } from './services/catalogue.js';
import { createShared, simulate } from './services/lib/simulations.js';

/**
 * No experiment can interrupt the asynchronous SQLite driver, which is all that the first two call.
 * The third has a single commit, which no fault can split.
 */
const UNINTERRUPTIBLE = [
  'sqlite-check-then-insert',
  'sqlite-check-then-insert-fixed',
  'sqlite-transfer-fixed',
];

const getOptions = (name) => ({
  checks: { 'requests-linearizable': true, 'requests-atomic': !UNINTERRUPTIBLE.includes(name) },
});

export default {
  ...Object.fromEntries(
    catalogue.flatMap(({ name, createSimulation }) => [
      [name, createSimulation(true, getOptions(name))],
      [`${name}-fixed`, createSimulation(false, getOptions(`${name}-fixed`))],
    ]),
  ),
  'optimistic-locking': simulate({
    name: 'optimistic-locking',
    servers: { db: mongodb() },
    programs: { api: { entry: new URL('correct/optimistic-locking.js', import.meta.url) } },
    setup: createShared('/pages', { text: 'Welcome' }),
    async round({ send, id, number, data }) {
      const page = await send(`GET /pages/${data.id}`);
      if (page === null) return;
      await send(`PUT /pages/${data.id}`, { text: `Edit ${id}-${number}`, version: page.version });
    },
    ...getOptions('optimistic-locking'),
  }),
};
