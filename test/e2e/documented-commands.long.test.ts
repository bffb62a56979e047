import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, it } from 'vitest';

import { pagesOf } from '../../tools/docs/pages.mjs';
import { splitWords } from './cli-process.ts';
import { Workshop } from './cli.ts';

const ROOT = join(import.meta.dirname, '../..');
/** `test/tutorial` runs the commands of the tutorial. */
const PAGES = pagesOf(ROOT).filter((page) => !page.startsWith('docs/tutorial/'));
/** Commands that run quickly and need no user files. */
const SHORT =
  /^(?:run|show|diff|report|list|replay|fuzz|export|sweep|shrink|likelihood|explore|doctor|scenario schema)\b/;
/** The guide tests run `fuzz` in a project that `init` set up, and the gate runs `fuzz core`. */
const NEEDS_USER_INPUT =
  /^fuzz(?: core)?$|[|<>\\;]|\.(?:jsonl|edn)|my-scenario|rolled-back-write|simulation\.mjs|--open|--step|--resume|--known/;
/** The accepted exit codes. An outdated command exits with 64, and an outdated hash with 3. */
const acceptedCodes = (command: string): number[] =>
  command.startsWith('diff') ? [0, 3] : [0, 1, 2];

/** The end of a README's example would otherwise be read as the start of a block. */
function readPage(page: string): string {
  const text = readFileSync(join(ROOT, page), 'utf8');
  return page.startsWith('README') ? text.replaceAll(/```js\n[^]*?```/g, '') : text;
}

/** The commands in the code blocks of the docs, without their comments. */
const commands = new Set(
  PAGES.flatMap((page) =>
    [...readPage(page).matchAll(/```(?:sh|bash|text)?\n([^]*?)```/g)].flatMap(([, block]) =>
      [...block!.matchAll(/^(?: *\$ )?(?:npx )?splitbrain (.*)$/gm)].map(([, line]) =>
        line!.replace(/\s{2,}.*|\s#.*/, '').trim(),
      ),
    ),
  ).filter((line) => SHORT.test(line) && !NEEDS_USER_INPUT.test(line)),
);

const workshop = new Workshop();
beforeAll(() => {
  const text = readFileSync(join(ROOT, 'scenarios/raft/showcase.yaml'), 'utf8');
  workshop.write('late.yaml', text.replace('linearizable: violated', 'linearizable: holds'));
  const [, regions] = /`regions\.yaml`:\n\n```yaml\n([^]*?)```/.exec(
    readPage('docs/guides/scenarios.md'),
  )!;
  workshop.write('regions.yaml', regions!);
});
afterAll(() => {
  workshop.remove();
});

it('the docs contain commands', () => {
  expect(commands.size).toBeGreaterThanOrEqual(20);
});

it.each([...commands])('the documented command works: splitbrain %s', async (command) => {
  const few = command
    .replace(/^(fuzz .*)--time \S+/, '$1--seeds 2')
    .replace(/^fuzz .*--depth .*/, '$& --time 1s')
    .replace(/^fuzz (?!.*--seeds|.*--depth).*/, '$& --seeds 2')
    .replace(/--seeds \S+/, '--seeds 2')
    .replace(/^fuzz (?!.*(?:--workers|-j) ).*/, '$& -j 0')
    .replace(/^fuzz (?!.*shrink).*/, '$& --shrink-runs 1')
    .replace(/^shrink .*/, '$& --runs 1')
    .replace(/^explore .*/, '$& --states 500')
    .replace(/^likelihood (\S+).*/, 'likelihood $1 --points 3 --runs 2');
  // Records a run for `last-failed` and `last` to refer to.
  if (/\blast\b/.test(command)) expect((await workshop.cli(['run', 'late.yaml'])).code).toBe(1);
  const { code, stderr } = await workshop.cli(splitWords(few, workshop.folder));
  expect(acceptedCodes(command), stderr).toContain(code);
});
