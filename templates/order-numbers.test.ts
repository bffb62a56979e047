import { simTest } from 'splitbrain/vitest';
import { numbersDiffer, shop } from './order-numbers.sim.js';

// Runs 20 seeds, each with different delays and faults. The same seed always gives the same run.
simTest('order numbers are unique', { ...shop, seeds: 20 }, async (sim) => {
  sim.always('numbers differ', () => numbersDiffer(sim.nodes('customer')));
  await sim.run('5s');
});

// This test fails, because order-numbers.sim.ts has a bug. A comment there shows the fix.
// To see the failing run: npx splitbrain report last-failed --open
