import { afterAll, expect, it } from 'vitest';
import { Workshop } from '../e2e/cli.ts';

const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

it('gives a simulation file the same classes from splitbrain/resilience and splitbrain', () => {
  const file = shop.write(
    'breaker.sim.js',
    `import * as root from 'splitbrain';
    import * as resilience from 'splitbrain/resilience';
    const same = ['CircuitBreaker', 'Retry'].filter((name) => resilience[name] === root[name]);
    export default root.simulation({ name: same.join('-').toLowerCase(), nodes: { a: () => ({}) } });`,
  );
  const { stdout, stderr } = shop.spawned(['run', file, '--json']);
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toMatchObject({ runs: [{ scenario: 'circuitbreaker-retry' }] });
});
