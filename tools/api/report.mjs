// Writes api/splitbrain.api.md and docs/reference/library.md, and checks that every export is
// documented. With `--check`, it changes nothing and fails if a file is out of date.
import { fileURLToPath } from 'node:url';

import { writePage } from '../docs/pages.mjs';
import { findUndocumented, renderLibraryPage, renderReport } from './render.mjs';
import { readApi } from './read-api.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const api = await readApi(root);
writePage(root, 'api/splitbrain.api.md', renderReport(api), 'npm run api');
writePage(root, 'docs/reference/library.md', renderLibraryPage(api), 'npm run api');
for (const problem of findUndocumented(api)) {
  console.error(problem);
  process.exitCode = 1;
}
