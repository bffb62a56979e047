import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';
import { expect, it } from 'vitest';

import { listPaths, parseContents } from '../../tools/docs/contents.mjs';
import { pagesOf } from '../../tools/docs/pages.mjs';

const ROOT = join(import.meta.dirname, '../..');
const textOf = (page: string): string => readFileSync(join(ROOT, page), 'utf8');

it('every page is reachable from README.md', () => {
  const reached = new Set(['README.md']);
  for (const page of reached)
    for (const [, target] of textOf(page).matchAll(/\]\((?!\w+:)([^)#\s]+\.md)/g))
      reached.add(normalize(join(dirname(page), target!)));
  expect(pagesOf(ROOT).filter((page) => !reached.has(normalize(page)))).toEqual([]);
});

it('docs/README.md, from which the site gets its navigation, lists every page once', () => {
  const listed = listPaths(parseContents(textOf('docs/README.md')));
  const isInDocs = (page: string): boolean => page.startsWith('docs/') && page !== 'docs/README.md';
  expect(listed.filter(isInDocs).sort()).toEqual(pagesOf(ROOT).filter(isInDocs).sort());
});

it('every link to a heading resolves', () => {
  const anchorsOf = (page: string): string[] =>
    [
      ...textOf(page)
        .replaceAll(/^```[^]*?^```/gm, '')
        .matchAll(/^#+ (.+)$/gm),
    ].map(([, heading]) =>
      heading!
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
        .replaceAll(' ', '-'),
    );
  const pages = [
    ...pagesOf(ROOT),
    'ARCHITECTURE.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'examples/raft-lab/README.md',
  ];
  const lost = pages.flatMap((page) =>
    [...textOf(page).matchAll(/\]\((?!\w+:)([^)#\s]*)#([^)\s]+)\)/g)].flatMap(
      ([link, target, anchor]) => {
        const file = target === '' ? page : normalize(join(dirname(page), target!));
        return anchorsOf(file).includes(anchor!) ? [] : [`${page}: ${link}`];
      },
    ),
  );
  expect(lost).toEqual([]);
});

it('every link resolves, also in the installed package', () => {
  const { files } = JSON.parse(textOf('package.json')) as { readonly files: readonly string[] };
  const isPacked = (path: string): boolean =>
    [...files, 'README.md', 'README.zh.md', 'LICENSE'].some(
      (part) => path === part || normalize(path).startsWith(part + sep),
    );
  const lost = pagesOf(ROOT).flatMap((page) =>
    [...textOf(page).matchAll(/\]\((?!\w+:)([^)#\s]+)/g)]
      .map(([, target]) => normalize(join(dirname(page), target!)))
      .filter((path) => !existsSync(join(ROOT, path)) || (isPacked(page) && !isPacked(path)))
      .map((path) => `${page}: ${path}`),
  );
  expect(lost).toEqual([]);
});

it.each([
  ['structure', /^(?:#+ |- |\d+\. |\| |$)/gm],
  ['commands and examples', /```[^]*?```|`[^`]+`/g],
  ['links', /\]\([^)]+\)/g],
])('both READMEs have the same %s', (_, pattern) => {
  const listParts = (page: string) =>
    textOf(page)
      .replaceAll(/ +# .*/g, '')
      .replaceAll('.zh.md', '.md')
      .match(pattern);
  expect(listParts('README.zh.md')).toEqual(listParts('README.md'));
});

it('no page installs splitbrain from the registry, which does not have it', () => {
  const install = /npm (?:install|i) (?:-\S+ )*splitbrain[\s`]/;
  expect(pagesOf(ROOT).filter((page) => install.test(textOf(page)))).toEqual([]);
});

it.each([
  ['projects.md', 'shop/guide/splitbrain.sim.js'],
  ['single-service.md', 'orders/client.js'],
])('%s quotes a part of examples/%s', (page, example) => {
  const [, excerpt] = /```js\n([^]*?)[\s},]*```/.exec(textOf(`docs/guides/${page}`))!;
  expect(textOf(`examples/${example}`)).toContain(excerpt);
});
