// `final-store.release.test.ts` follows every page exactly as written.
import { afterAll, expect, it } from 'vitest';

import { ReaderProject } from '../e2e/reader-project.ts';
import {
  applyDiff,
  CHAPTERS,
  CHECK_TYPES,
  expectQuotation,
  getExitCode,
  getFileName,
  listBlocks,
} from './follow-tutorial.ts';

const project = new ReaderProject();
project.write('package.json', '{ "type": "module" }');
afterAll(() => project[Symbol.asyncDispose]());

/** A search spends most of its time on the explanation of a failure, and `corpus add` gives none. */
async function expectFailure(quotation: string, seed: string): Promise<void> {
  const [, signature, hash] = /^✗ store: (.*)\n.*trace (\w+)/.exec(quotation)!;
  const { stdout } = await project.run(
    `npx splitbrain corpus add splitbrain.sim.ts --seed ${seed} --json`,
  );
  expect(JSON.parse(stdout)).toMatchObject({ signature, hash: expect.stringMatching(`^${hash}`) });
}

// Each page continues in the folder of the previous one.
it.each(CHAPTERS.slice(1, -1))('%s finds its bug, and its fix passes that seed', async (page) => {
  const blocks = listBlocks(page);
  const [, seed] = /shortest: seed (\d+)/.exec(blocks.map(({ block }) => block).join())!;
  for (const [index, { language, block }] of blocks.entries()) {
    if (language === 'ts') project.write(getFileName(block), `${block}\n`);
    if (language === 'diff')
      project.write(getFileName(block), applyDiff(project.read(getFileName(block)), block));
    if (language !== 'sh') continue;
    const next = blocks[index + 1];
    const quotation = next?.language === 'text' ? next.block : '';
    if (page !== CHAPTERS[1] && /# exits|last-failed/.test(block)) {
      if (getExitCode(block) === 1) await expectFailure(quotation, seed!);
      continue;
    }
    const line = block.replace(/--seeds \S+/, `--seeds ${seed}..${seed} -j 0`);
    const { code, stdout, stderr } = await project.run(line);
    expect(code, stdout + stderr).toBe(getExitCode(line));
    // A passing search prints the number of its runs.
    if (line === block || code === 1) expectQuotation(stdout, quotation);
  }
});

it('the final code has no type errors', async () => {
  expect(await project.run(CHECK_TYPES)).toMatchObject({ code: 0, stdout: '' });
});
