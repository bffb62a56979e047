import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** What people read, as paths from `root`. */
export const pagesOf = (root) => [
  'README.md',
  'README.zh.md',
  ...readdirSync(join(root, 'docs'), { recursive: true })
    .map(String)
    .filter((name) => name.endsWith('.md'))
    .sort()
    .map((name) => `docs/${name.replaceAll('\\', '/')}`),
];

/** Writes a page. With `--check` nothing is changed, and the process fails when the page is another; `command` would write it. */
export function writePage(root, page, text, command) {
  const file = join(root, page);
  if (!process.argv.includes('--check')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text) {
    console.error(`${page} is not up to date; run \`${command}\``);
    process.exitCode = 1;
  }
}
