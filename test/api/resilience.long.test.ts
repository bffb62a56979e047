import { afterAll, expect, it } from 'vitest';
import { Workshop } from '../e2e/cli.ts';

const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

it('gives a simulation file the classes of splitbrain/resilience', async () => {
  const file = shop.write(
    'breaker.sim.js',
    `import * as root from 'splitbrain';
    import * as resilience from 'splitbrain/resilience';
    const found = ['CircuitBreaker', 'Retry'].filter((name) => name in resilience);
    export default root.simulation({ name: found.join('-').toLowerCase(), nodes: { a: () => ({}) } });`,
  );
  const { stdout, stderr } = await shop.fresh(['run', file, '--json']);
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toMatchObject({ runs: [{ scenario: 'circuitbreaker-retry' }] });
});
