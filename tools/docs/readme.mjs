// Fills the marked blocks of the READMEs and docs/ with real CLI output and file contents. With
// `--check`, it only fails if a page is outdated.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { pagesOf, writePage } from './pages.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

const outputOf = (args) =>
  execFileSync(
    process.execPath,
    [
      join(root, 'bin/splitbrain.js'),
      ...args.split(' '),
      ...(args.startsWith('run') ? ['--no-files'] : []),
    ],
    {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, NO_COLOR: '1' },
    },
  );
/** Reads `path`, or for `path#Name` only that exported declaration and its comment. */
const contentOf = (what) => {
  const [path, name] = what.split('#');
  const content = readFileSync(join(root, path), 'utf8');
  if (name === undefined) return content;
  const declaration = new RegExp(
    `^(/\\*\\*(?:(?!\\*/)[^])*\\*/\\n)?export (?:class|const|function|interface) ${name}\\b[^]*?^};?`,
    'm',
  ).exec(content);
  if (declaration === null) throw new Error(`${path} exports no ${name}`);
  return declaration[0];
};

const filled = (text) =>
  text.replace(
    /<!-- (output of|file): (.+?) -->\n\n```(\w*)\n[\s\S]*?```/g,
    (_, kind, what, language) => {
      const content = kind === 'file' ? contentOf(what) : outputOf(what);
      return `<!-- ${kind}: ${what} -->\n\n\`\`\`${language}\n${content.trimEnd()}\n\`\`\``;
    },
  );

for (const page of pagesOf(root))
  writePage(
    root,
    page,
    filled(readFileSync(join(root, page), 'utf8')),
    'npm run build && npm run docs',
  );
