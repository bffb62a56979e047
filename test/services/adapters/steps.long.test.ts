import { expect, it } from 'vitest';

import { replayStory, toFailedRun } from '../../../src/report/replay-story.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { factText } from '../../../src/util/index.ts';
import { runOperations, writeAdapter } from './operations.ts';

const UNSYNCED_STORE = `
import fs from 'node:fs';
export function server({ directory }) {
  const path = (key) => directory + '/' + key;
  return {
    read: ({ key }) => (fs.existsSync(path(key)) ? Number(fs.readFileSync(path(key), 'utf8')) : null),
    write: ({ key, value }) => fs.writeFileSync(path(key), String(value)),
  };
}`;

it('follows a lost write to the power loss that took it', async () => {
  const result = await runOperations(
    { contract: 'store', entry: writeAdapter(UNSYNCED_STORE), servers: 1 },
    {
      disk: { unsynced: 'none' },
      faults: [{ at: '500ms', kind: 'power-loss', target: 'n1', for: '10ms' }],
    },
  );
  const { steps } = await onNextMacrotask(() => replayStory(toFailedRun(result, { seed: '1' })));
  const deciding = steps.filter(({ isDeciding }) => isDeciding);
  expect(deciding.map(({ timeUs, nodes }) => [timeUs, nodes])).toEqual([[500_000, ['n1']]]);
  expect(steps.filter(({ faultId }) => faultId !== undefined)).toHaveLength(1);
  expect(steps.map(({ text }) => factText(text)).join()).toMatch(/write `\d+` to /);
  expect(result.world.describe(0)).toBe('up');
});
