import { existsSync, globSync } from 'node:fs';
import { sep } from 'node:path';

import { listScenarioFiles, matchName } from '../../search/index.ts';
import { compareText } from '../../util/index.ts';

/**
 * Expands `*` and `?` as a POSIX shell does, because cmd leaves that to the program. A pattern stays
 * as it is if it matches no file, or if it selects scenarios by name, as `raft/*` does.
 */
export function expandFilePatterns(args: readonly string[], takesNames: boolean): string[] {
  return args.flatMap((arg) => {
    if (!/[*?]/.test(arg) || existsSync(arg)) return arg;
    if (takesNames && matchName(arg, listScenarioFiles()).length > 0) return arg;
    // `globSync` has no escape character, and expands braces even inside brackets.
    const pattern = arg.replaceAll(/[[(]/g, '[$&]').replaceAll('{', '?');
    const files = globSync(pattern, { followSymlinks: true }).map((file) =>
      file.replaceAll(sep, '/'),
    );
    return files.length === 0 ? arg : files.sort(compareText);
  });
}
