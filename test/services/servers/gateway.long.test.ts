import { expect, it } from 'vitest';

import { splitbrain } from '../../examples/splitbrain.ts';
import { gateway } from '../../../src/services/servers/gateway/index.ts';
import { matchMessage } from '../../message.ts';

const run = (name: string): string =>
  splitbrain('run', `examples/black-hole.sim.js:${name}`, '--no-files');

it('outlier ejection removes the failing replica, as in nginx', () => {
  expect(run('black-hole-ejected')).toContain('1 passed, 0 failed, 0 inconclusive');
});

it('a gateway rejects an upstream that is not a URL with a port', () => {
  expect(() => gateway({ to: 'api' })).toThrow(matchMessage('"api"', 'http://api:3000'));
});
