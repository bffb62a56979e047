import { cpSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';

import { createLocalProject } from './local-project.ts';

const ROOT = join(import.meta.dirname, '../..');

it('the failover guide loses an order, and its fix does not', async () => {
  const guide = readFileSync(join(ROOT, 'docs/guides/failover.md'), 'utf8');
  const [, example, command] =
    /^cp -r node_modules\/splitbrain\/(\S+) \.\nnpx splitbrain (.*)$/m.exec(guide)!;
  const project = createLocalProject({});
  cpSync(join(ROOT, example!), join(project.folder, basename(example!)), { recursive: true });
  const run = (line: string) => project.cli(...line.split(' '));
  expect(await run(command!)).toMatchObject({
    code: 1,
    output: expect.stringContaining('every confirmed order is stored'),
  });
  expect((await run(command!.replace(':rolled-back-write', ':fixed'))).code).toBe(0);
});
