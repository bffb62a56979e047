import { existsSync } from 'node:fs';
import { isAbsolute, sep } from 'node:path';

import { escapePath, globSync } from 'tinyglobby';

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
    const pattern = arg.replaceAll(sep, '/').replace(/[^*?]+/g, (text) => escapePath(text));
    const options = { absolute: isAbsolute(arg), onlyFiles: false, expandDirectories: false };
    const files = globSync(pattern, options).map((file) => file.replace(/\/$/, ''));
    return files.length === 0 ? arg : files.sort(compareText);
  });
}
