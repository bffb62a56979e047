// Fails on references that readers cannot follow: missing files, private notes and private ids.
// Papers, specifications and public issues are allowed.
// `npm run lint` runs it. `node tools/lint/references.mjs <folder>` checks another folder.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';

/** Patterns of references to private material. */
const REFERENCES = [
  // An id from a private list of bugs, properties or bounds, such as RL-B12.
  /\b[A-Z]{2,4}-[BILM]\d{1,3}\b/g,
  // An id with one letter, such as B047.
  /\b[BIS]\d{2,3}\b/g,
  /\bDESIGN(?:\.md)?(?: ?§|\b)/g,
  /\bseed document\b/gi,
  /(?<![/(])\breference\/[\w-]+\.(?:md|tsv)\b/g,
  // A section of private notes, such as notes.md b.6.
  /\b[\w-]+\.md \(?[a-z]\)?(?:\.\d+)?(?=[\s,;:.)]|$)/gm,
  /\bshared\/(?!histories\b)[\w.-]+/g,
];
const FILES = /(?<![\w./-])(?:docs|examples|src|test|tools)\/[\w./-]+\.(?:md|mjs|ts)\b/g;
/** The usual entry file of a user's project, which tests and examples name. */
const USER_ENTRY = 'src/main.ts';
/** The end of a source file's path, such as `engine/clock.ts`. */
const PATH_ENDS = /`((?:[\w-]+\/)+[\w-]+\.ts)`/g;
/** Generated, installed and recorded files are not checked. */
const SKIPPED = new Set([
  '.cache',
  '.git',
  '.splitbrain',
  'coverage',
  'dist',
  'node_modules',
  'package-lock.json',
  // Files and declarations of released versions.
  join('test', 'compat'),
  // These files contain the patterns themselves.
  join('test', 'lint'),
  join('tools', 'lint', 'references.mjs'),
]);
const TEXT = /\.(?:[cm]?[jt]s|json|md|ya?ml|tsv|txt|html|css|edn|log)$|^[A-Z]+$/;

const root = process.argv[2] ?? '.';

function* textFiles(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (SKIPPED.has(relative(root, path)) || SKIPPED.has(entry.name)) continue;
    if (entry.isDirectory()) yield* textFiles(path);
    else if (entry.isFile() && TEXT.test(entry.name)) yield path;
  }
}

const paths = [...textFiles(root)];
const isEndOfPath = (end) => paths.some((path) => `${sep}${path}`.endsWith(join(sep, end)));

/** Yields each broken reference as `[index, text]`. */
function* lostReferences(path, text) {
  for (const pattern of REFERENCES)
    for (const { 0: words, index } of text.matchAll(pattern)) yield [index, words];
  // Repository paths and link targets must exist.
  for (const { 0: file, index } of text.matchAll(FILES))
    if (!existsSync(join(root, file)) && file !== USER_ENTRY) yield [index, file];
  for (const { 1: end, index } of text.matchAll(PATH_ENDS))
    if (!isEndOfPath(end)) yield [index, end];
  if (path.endsWith('.md'))
    for (const { 1: target, index } of text.matchAll(/\]\((?!\w+:)([^)#\s]+)/g))
      if (!existsSync(join(dirname(path), target))) yield [index, target];
}

let found = 0;
for (const path of paths) {
  const text = readFileSync(path, 'utf8');
  for (const [index, words] of lostReferences(path, text)) {
    const line = text.slice(0, index).split('\n').length;
    console.error(
      `${path}:${line}: "${words}" is not in the repository: fix the path or state the fact itself`,
    );
    found += 1;
  }
}
process.exitCode = found > 0 ? 1 : 0;
