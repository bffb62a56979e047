import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { BIN, requireBuild } from '../e2e/cli.ts';

const ROOT = join(import.meta.dirname, '../..');
const GUIDE = readFileSync(join(ROOT, 'docs/guides/projects.md'), 'utf8');
/** This seed shows both bugs. With `auto`, it would be a whole search that had no experiment. */
const ONE_SEED = '--seeds 1 --strategy random --workers 0 --no-shrink';

const listBlocks = (language: string): string[] =>
  [...GUIDE.matchAll(new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``, 'g'))].map(([, block]) =>
    block!.trim(),
  );

/** Creates an empty project, and returns a function that runs a command of a guide in it. */
function createShell() {
  requireBuild();
  // In this folder, the examples find their packages without an installation.
  const parent = join(import.meta.dirname, '.cache');
  mkdirSync(parent, { recursive: true });
  const cwd = mkdtempSync(join(parent, 'shop-'));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  return (line: string) => {
    const script = line
      .replace('node_modules/splitbrain', `'${ROOT}'`)
      .replace('npx splitbrain', `'${process.execPath}' '${BIN}'`);
    return spawnSync('bash', ['--norc', '-c', script], {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, NO_COLOR: '1', CI: '' },
    });
  };
}

it('the project guide finds both bugs of the shop, and its patches fix them', () => {
  const run = createShell();
  const commands = listBlocks('sh')
    .flatMap((block) => block.split('\n'))
    .map((line) => line.replace(/\s+#.*/, ''))
    .filter((line) => !/^npm install| (show|report) /.test(line))
    // The CI guide continues with this command. After the fix, it would search for the bug.
    .flatMap((line) =>
      line.includes('corpus add') ? [line, 'npx splitbrain corpus verify'] : line,
    );
  const headings = listBlocks('text').flatMap((block) => /^✗.*/.exec(block) ?? []);
  expect(headings).toHaveLength(2);
  for (const command of commands) {
    if (!command.endsWith(' fuzz')) {
      const { status, stdout, stderr } = run(command);
      expect(status, `${command}\n${stdout}${stderr}`).toBe(/replay|verify/.test(command) ? 1 : 0);
      continue;
    }
    const { stdout, stderr } = run(`${command} ${ONE_SEED}`);
    expect(stdout, stderr).toContain(headings.shift() ?? '1 passed, 0 failed');
  }
  expect(headings).toEqual([]);
}, 300_000);

it('the failover guide loses an order, and its fix does not', () => {
  const run = createShell();
  const guide = readFileSync(join(ROOT, 'docs/guides/failover.md'), 'utf8');
  const [, copy, command] = /^(cp .*)\n(npx .*)$/m.exec(guide)!;
  expect(run(copy!).status).toBe(0);
  expect(run(command!)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('every confirmed order is stored'),
  });
  expect(run(command!.replace(':rolled-back-write', ':fixed')).status).toBe(0);
}, 300_000);
