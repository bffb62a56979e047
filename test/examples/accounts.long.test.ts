import { join } from 'node:path';
import { expect, it } from 'vitest';

import { cliIn } from '../e2e/cli.ts';
import { matchMessage } from '../message.ts';

it('a kill between two file writes changes the total balance', async () => {
  const args = 'run examples/accounts.yaml --seed 2 --no-files'.split(' ');
  const { stdout } = await cliIn(join(import.meta.dirname, '../..'), args);
  expect(stdout).toEqual(matchMessage('#15', 199));
});
