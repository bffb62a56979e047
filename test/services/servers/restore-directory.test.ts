import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { restoreDirectory } from '../../../src/services/servers/steps/restore-directory.ts';
import { createProject } from '../project/command/project.ts';

const root = createProject({
  'from/same': 'a',
  'from/base/changed': 'b',
  'from/base/deleted': 'c',
});

test('undoes changes, deletions and additions, and leaves other files alone', () => {
  const at = (path: string): string => join(root, 'to', path);
  restoreDirectory(join(root, 'from'), at(''), {});
  const before = statSync(at('same'));
  writeFileSync(at('base/changed'), 'x');
  writeFileSync(at('base/added'), 'y');
  rmSync(at('base/deleted'));
  restoreDirectory(join(root, 'from'), at(''), {});
  const texts = readdirSync(at('base')).map((name) => readFileSync(at(`base/${name}`), 'utf8'));
  expect(texts).toEqual(['b', 'c']);
  expect(statSync(at('same')).ctimeMs).toBe(before.ctimeMs);
});
