// Verdicts that follow from the calls and the responses of a service, and from no name.
import { expect, test } from 'vitest';

import { EXPERIMENTS, fuzz } from '../../renaming/verdicts.ts';

const FILE = 'test/experiments/behaviour/behaviour.sim.js';
const ONE_SEED = ['--seeds', '1'];

test.for<[string, string[], string[]]>([
  ['left-open', ['requests-atomic'], EXPERIMENTS],
  ['marked', [], EXPERIMENTS],
  ['marked-but-charged', ['requests-atomic'], EXPERIMENTS],
  ['unused-key', [], EXPERIMENTS],
  ['undone', [], EXPERIMENTS],
  ['get-that-writes', ['requests-linearizable'], EXPERIMENTS],
  ['post-that-reads', ['requests-linearizable'], EXPERIMENTS],
  ['graphql', ['requests-linearizable'], EXPERIMENTS],
  ['grpc-hangs', ['requests-end'], ONE_SEED],
  ['grpc-streams', [], ONE_SEED],
])('%s violates %j', async ([name, violated, search]) => {
  expect(await fuzz(`${FILE}:${name}`, search)).toEqual({ exitCode: violated.length, violated });
});
