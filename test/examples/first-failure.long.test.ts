import { simTestWith } from 'splitbrain';
import { expect, it, onTestFinished, vi } from 'vitest';

import { numbersDiffer, shop } from '../../templates/order-numbers.sim.ts';

it('a first failure shows the violation, its cause and how to reproduce it', async () => {
  // In CI, the message also has the shrunk scenario.
  vi.stubEnv('CI', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  let failure = '';
  await new Promise<void>((done) => {
    const simTest = simTestWith({
      register: (_name, body) => {
        void body()
          .catch((error: unknown) => {
            failure = (error as Error).message;
          })
          .then(done);
      },
      rerun: () => 'npx vitest run -t numbers order-numbers.test.ts',
    });
    simTest('order numbers', { ...shop, seeds: '1..20', freshSeeds: 0 }, async (sim) => {
      sim.always('numbers differ', () => numbersDiffer(sim.nodes('customer')));
      await sim.run('5s');
    });
  });
  await expect(`${failure}\n`).toMatchFileSnapshot('first-failure.txt');
});
