import { expect, it } from 'vitest';

import { cliIn } from './cli.ts';

interface Output {
  readonly runs: readonly {
    readonly virtualUs: number;
    readonly properties: readonly { readonly name: string; readonly verdict: string }[];
  }[];
}

async function showcase(...flags: string[]): Promise<Output['runs'][number]> {
  const args = ['run', 'showcase', '--json', '--no-files', ...flags];
  const { runs } = JSON.parse((await cliIn(import.meta.dirname, args)).stdout) as Output;
  return runs[0]!;
}

it('run --stop-at-violation stops at the first non-linearizable response', async () => {
  const whole = await showcase();
  const stopped = await showcase('--stop-at-violation');
  expect(stopped.virtualUs).toBeLessThan(whole.virtualUs);
  expect(stopped.properties.find(({ name }) => name === 'linearizable')?.verdict).toBe('violated');
});
