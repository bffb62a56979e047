import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Lists the documentation pages, relative to `root`. */
export const pagesOf = (root) => [
  'README.md',
  'README.zh.md',
  ...readdirSync(join(root, 'docs'), { recursive: true })
    .map(String)
    .filter((name) => name.endsWith('.md'))
    .sort()
    .map((name) => `docs/${name.replaceAll('\\', '/')}`),
];

/** Writes a page. With `--check`, it only fails if the page is outdated, and suggests `command`. */
export function writePage(root, page, text, command) {
  const file = join(root, page);
  if (!process.argv.includes('--check')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text) {
    console.error(`${page} is not up to date; run \`${command}\``);
    process.exitCode = 1;
  }
}
