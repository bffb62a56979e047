import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';
import { listUnprintedLines, readGuide } from './guide-output.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

it.each([
  ['scenarios.md', 'failover.yaml', ['run failover.yaml']],
  ['check-history.md', 'history.jsonl', ['check history.jsonl']],
])('%s quotes what its commands print', async (name, file, commands) => {
  const guide = readGuide(name);
  workshop.write(file, /```(?:yaml|json)\n([^]*?)```/.exec(guide)![1]!);
  let printed = '';
  for (const command of commands) {
    expect(guide).toContain(`npx splitbrain ${command}`);
    printed += (await workshop.cli(command.split(' '))).stdout;
  }
  expect(listUnprintedLines(guide, printed)).toEqual([]);
});
