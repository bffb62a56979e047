import { expect, it } from 'vitest';

import { splitbrain } from '../../examples/splitbrain.ts';
import { gateway } from '../../../src/services/servers/gateway/index.ts';
import { matchMessage } from '../../message.ts';

const run = (name: string): string =>
  splitbrain('run', `examples/black-hole.sim.js:${name}`, '--no-files');

it('a gateway sends most requests to the replica that fails at once', () => {
  expect(run('black-hole')).toContain('of 200 requests failed');
});

it('it leaves out who fails, as nginx does', () => {
  expect(run('black-hole-ejected')).toContain('1 passed, 0 failed, 0 inconclusive');
});

it('a gateway must be told where it leads', () => {
  expect(() => gateway({ to: 'api' })).toThrow(matchMessage('"api"', 'http://api:3000'));
});
