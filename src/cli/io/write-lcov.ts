import { formatLcov } from '../../report/index.ts';
import type { Tally } from '../../search/index.ts';
import { writeOutput } from '../../util/index.ts';
import { LCOV_REPORT } from './output-kinds.ts';
import { printStderr } from './output.ts';

/** Implements `--lcov`. */
export function writeLcov(file: string | undefined, tally: Tally): void {
  if (file === undefined) return;
  if (tally.branches === undefined)
    printStderr(
      `warning: ${file} is empty, because no run recorded branches. That needs a Node.js service or an adapter, and no --no-error-handlers`,
    );
  writeOutput(file, LCOV_REPORT, formatLcov(tally));
}
