import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { writePage } from './pages.mjs';

/**
 * Replaces each block from `<!-- KIND: NAME -->` to `<!-- end -->` with `contentOf(kind, name)`.
 * With `--check`, it only fails if the page is outdated, and suggests `command`.
 */
export function fillBlocks(root, page, command, contentOf) {
  const text = readFileSync(join(root, page), 'utf8');
  const filled = text.replace(
    /<!-- (table|picture): (\S+) -->\n[\s\S]*?<!-- end -->/g,
    (_, kind, name) => `<!-- ${kind}: ${name} -->\n\n${contentOf(kind, name)}\n\n<!-- end -->`,
  );
  writePage(root, page, filled, command);
}
