// npx splitbrain fuzz bugs.sim.mjs:figure-8 --time 5m --bail
import { simulation } from 'splitbrain';

import { BUGS } from './bugs.mjs';

const entry = new URL('./bugs.mjs', import.meta.url);

export default Object.fromEntries(
  Object.keys(BUGS).map((name) => [
    name,
    simulation({ name, adapter: { contract: 'log', entry, timeout: '300ms', env: { BUG: name } } }),
  ]),
);
