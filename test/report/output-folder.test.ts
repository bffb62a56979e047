import { chmodSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';

import { expect, it, onTestFinished } from 'vitest';

import { outputPath } from '../../src/report/output-folder.ts';
import { skipUnless } from '../support/skip.ts';

it(
  'a read-only project gets the same private folder each time',
  skipUnless((process.getuid?.() ?? 0) !== 0, 'needs a user whom permissions restrict'),
  () => {
    const [home, project] = [process.cwd(), mkdtempSync(join(tmpdir(), 'splitbrain-'))];
    onTestFinished(() => {
      process.chdir(home);
      rmSync(project, { recursive: true });
    });
    process.chdir(project);
    expect(outputPath()).toBe('.splitbrain');
    chmodSync(project, 0o555);
    const substitute = outputPath();
    expect(isAbsolute(substitute)).toBe(true);
    expect(outputPath('runs')).toBe(join(substitute, 'runs'));
    expect(statSync(dirname(substitute)).mode & 0o777).toBe(0o700);
    rmSync(dirname(substitute), { recursive: true });
  },
);
