// Builds the parts of dist/ that do not need the bundled code. `tools/build.mjs` runs this file as a
// second process, and receives the ids of the bundled modules.
import { buildPages } from './pages.mjs';
import { copySqlite } from './sqlite.mjs';

const root = process.argv[2];
process.send([...(await buildPages(root)), copySqlite(root)]);
