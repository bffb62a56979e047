import { expect, test } from 'vitest';

import { runSeed } from '../renaming/verdicts.ts';

test('BullMQ sends a mail twice, unless its lock is longer', async () => {
  const output = await runSeed('test/packages/bullmq.sim.js', '1');
  expect(output).toContain('✗ bullmq ›');
  expect(output.replaceAll(/\s+/g, ' ')).toContain('"ann" got the mail twice');
  expect(output).toContain('✓ bullmq-longer-lock');
  expect(output).toContain('1 passed, 1 failed');
});
