import { postgres } from 'splitbrain/services';

import { releasesAll } from '../../common/invariants.mjs';
import { bugSimulation } from '../../common/simulation.mjs';
import { items } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({
      server: true,
      schema: 'create table items (name text primary key); create table audit (name text);',
    }),
    api: { entry: 'api.cjs' },
  },
  ...items,
  invariants: { ...items.invariants, ...releasesAll },
});
