// Lists the bindings, binding members and internal modules that a Node.js release's library uses
// and splitbrain lacks. Usage: node tools/test/bindings.mjs [path/to/node ...]. The default is the
// running release. Exits with 1 if a gap is not listed in test/services/node-internals/known-gaps.ts.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

import { buildSource } from '../build/bundle.mjs';
import { readGivenBinaries } from './node-binaries.mjs';

const root = join(import.meta.dirname, '../..');
const report = await buildSource(root, join(root, 'test/services/node-internals/gap-report.ts'));
const script = `const { printGaps } = await import(${JSON.stringify(report)});
process.exitCode = (await printGaps()) ? 0 : 1;`;

for (const binary of readGivenBinaries() ?? [process.execPath]) {
  const { status, error } = spawnSync(binary, ['--input-type=module', '--eval', script], {
    stdio: 'inherit',
  });
  if (error !== undefined) console.error(`cannot run ${binary}: ${error.message}`);
  if (status !== 0) process.exitCode = 1;
}
