import assert from 'node:assert/strict';
import { mongodb } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { db: mongodb(), api: { entry: 'api.cjs' } },
  ...posts('/items'),
  invariants: {
    async 'no item is stored twice'({ mongodb }) {
      const names = (await mongodb('db', 'shop.carts', {})).flatMap(({ lines }) =>
        lines.map(({ name }) => name),
      );
      const repeated = names.filter((name, index) => names.indexOf(name) < index);
      assert.ok(repeated.length === 0, `repeated: ${[...new Set(repeated)]}`);
    },
  },
});
