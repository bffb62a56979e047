// The docs promise only versions of libraries that a test runs.
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

/** These pages report what was found in particular versions. */
const REPORTS = new Set(['bugs-found.md', 'results.md']);
/** Followed by a number, these are a verb and two servers, unless they are in code font. */
const ORDINARY_WORDS = new Set(['got', 'mongodb', 'postgres']);

const VERSION = String.raw`\d+(?:\.\d+)*`;
const MENTION = new RegExp(
  String.raw`(\`?)([\w@./-]+)\`?[ @](${VERSION}(?:(?:,| to| or| and) ${VERSION})*)`,
  'g',
);

/** Returns the name and version of each pinned library. An alias counts as the library that it names. */
function listTested(): (readonly [name: string, version: string])[] {
  const specs = ['test/packages', 'test/runners', 'test/conformance'].flatMap((folder) => {
    const manifest = JSON.parse(read(`${folder}/package.json`));
    return Object.entries<string>({ ...manifest.dependencies, ...manifest.devDependencies }).map(
      ([name, spec]) => (spec.startsWith('npm:') ? spec.slice('npm:'.length) : `${name}@${spec}`),
    );
  });
  const installers = read('tools/release/installer-steps.mjs')
    .replace('@yarnpkg/cli-dist', 'yarn')
    .match(/\w+@\d[\d.]+/g)!;
  const vitest = `vitest@${JSON.parse(read('package.json')).devDependencies.vitest}`;
  return [...specs, ...installers, vitest].map((spec) => {
    const at = spec.lastIndexOf('@');
    return [spec.slice(0, at), spec.slice(at + 1)];
  });
}

const TESTED = Map.groupBy(listTested(), ([name]) => name);

/** `1 to 3 or 5.1` promises 1, 2, 3 and 5.1. */
function listVersions(text: string): string[] {
  const between = [...text.matchAll(/(\d+)[\d.]* to (\d+)/g)].flatMap(([, from, to]) =>
    Array.from({ length: +to! - +from! - 1 }, (_, index) => String(+from! + index + 1)),
  );
  return [...text.match(/[\d.]+/g)!, ...between];
}

function findUntested(text: string): string[] {
  return [...text.matchAll(MENTION)].flatMap(([, codeFont, word, versions]) => {
    const name = word!.toLowerCase();
    const tested = TESTED.get(name);
    if (tested === undefined || (ORDINARY_WORDS.has(name) && codeFont === '')) return [];
    return listVersions(versions!)
      .filter((version) => !tested.some(([, pinned]) => `${pinned}.`.startsWith(`${version}.`)))
      .map((version) => `${name} ${version}`);
  });
}

it('every version of a library in the docs is one that the tests install', () => {
  const untested = globSync(['README*.md', 'docs/**/*.md'], { cwd: ROOT })
    .filter((file) => !REPORTS.has(basename(file)))
    .flatMap((file) => findUntested(read(file)).map((mention) => `${file}: ${mention}`));
  expect(untested).toEqual([]);
});

it('finds untested versions in prose, ranges, code font and commands', () => {
  const text = 'Vitest 1 to 3, `mongodb 2.1` on MongoDB 2, and `npm install jest@20`';
  expect(findUntested(text).sort()).toEqual([
    'jest 20',
    'mongodb 2.1',
    'vitest 1',
    'vitest 2',
    'vitest 3',
  ]);
});
