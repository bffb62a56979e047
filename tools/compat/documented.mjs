// Reads from the reference pages of a checkout what they promise to programs.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const readPage = (checkout, name) =>
  readFileSync(join(checkout, 'docs', 'reference', `${name}.md`), 'utf8');
const listMatches = (text, pattern) => [...text.matchAll(pattern)].map(([, match]) => match);

/** Returns the `values` and `types` of each entry point. */
export function listDocumentedExports(checkout) {
  const sections = readPage(checkout, 'library').split(/^## splitbrain\/?/m);
  return Object.fromEntries(
    sections.slice(1).map((section) => {
      const [values, types] = section.split(/^### Types of .*\n\n/m);
      const [list] = types.split('\n');
      return [
        /^.*/.exec(section)[0] || 'index',
        {
          values: listMatches(values, /^### (\w+)$/gm),
          types: [...listMatches(list, /`(\w+)`/g), ...listMatches(types, /^`(\w+)`:/gm)],
        },
      ];
    }),
  );
}

/** Keeps the commands and flags of `flagsOf` that the command-line reference has. */
export function selectDocumentedFlags(checkout, flags) {
  const page = readPage(checkout, 'cli');
  const commands = listMatches(page, /^## (?:splitbrain )?(.+)$/gm);
  const words = new Set(page.match(/[\w-]+/g));
  const isDocumented = (command, word) =>
    word.startsWith('-')
      ? word.split('=').every((part) => words.has(part))
      : commands.includes(command === 'splitbrain' ? word : `${command} ${word}`);
  return Object.fromEntries(
    Object.entries(flags)
      .filter(([command]) => commands.includes(command))
      .map(([command, names]) => [command, names.filter((name) => isDocumented(command, name))]),
  );
}

/** Keeps the fields of `fieldsOf` whose keys the page on output names. */
export function selectDocumentedFields(checkout, fields) {
  const code = listMatches(readPage(checkout, 'output'), /`([^`\n]+)`/g);
  const keys = new Set(code.flatMap((text) => text.match(/[a-z]\w*/gi) ?? []));
  return Object.fromEntries(
    Object.entries(fields).filter(([path]) =>
      path.match(/[^.[\]]+/g)?.every((key) => keys.has(key)),
    ),
  );
}
