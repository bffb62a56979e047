// Parses docs/README.md, the one list of pages. The site builds its navigation from it.
import { posix } from 'node:path';

/**
 * Returns the `##` sections as `{ text, items }`. An item is a `###` group of the same shape, or a
 * page, `{ text, path }`, with a path from the repository's root.
 */
export function parseContents(page) {
  const sections = [];
  let items;
  for (const line of page.split(/\r?\n/)) {
    const [, level, title] = /^(###?) (.+)/.exec(line) ?? [];
    const [, text, target] = /^ *(?:-|\d+\.) \[(.+?)\]\((?!\w+:)([^)#]+)/.exec(line) ?? [];
    if (level !== undefined) {
      items = [];
      (level === '##' ? sections : sections.at(-1).items).push({ text: title, items });
    } else if (target !== undefined) items?.push({ text, path: posix.join('docs', target) });
  }
  return sections;
}

/** Lists the paths of all pages in these sections or groups. */
export const listPaths = (items) => items.flatMap((item) => item.path ?? listPaths(item.items));
