import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';

import { pagesOf } from '../../tools/docs/pages.mjs';
import { Workshop } from './cli.ts';

const root = new URL('../../', import.meta.url);

it('the code blocks of the docs are current', () => {
  const blocks = pagesOf(fileURLToPath(root)).flatMap((page) => [
    ...readFileSync(new URL(page, root), 'utf8').matchAll(
      /<!-- file: ([^#\s]+)(#\w+)? -->\n\n```\w*\n([^]*?)```/g,
    ),
  ]);
  expect(blocks).not.toEqual([]);
  for (const [, file, declaration, block] of blocks)
    expect(readFileSync(new URL(file!, root), 'utf8').trimEnd(), 'run `npm run docs`').toEqual(
      declaration === undefined ? block!.trimEnd() : expect.stringContaining(block!.trimEnd()),
    );
});

it('the shortest protocol test has fewer than 40 lines', () => {
  const example = readFileSync(new URL('test/examples/custom-protocol.test.ts', root), 'utf8');
  expect(example.trimEnd().split('\n').length).toBeLessThan(40);
});

function readReadme() {
  const workshop = new Workshop();
  onTestFinished(() => workshop.remove());
  return { workshop, text: readFileSync(new URL('README.md', root), 'utf8') };
}

it('the README quotes the failure that npm start prints', async () => {
  const { workshop, text } = readReadme();
  const [, quotation] = /```text\n([^]*?)```/.exec(text)!;
  expect((await workshop.cli(['run', 'showcase'])).stdout).toContain(quotation);
});
