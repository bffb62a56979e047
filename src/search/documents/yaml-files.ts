import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { isFolder } from '../../util/index.ts';

/** The directory of the user's scenario files. */
export const PROJECT_SCENARIOS = 'scenarios';

/** Lists the YAML files under a folder, sorted by path. */
export function listYamlFiles(folder: string): string[] {
  return existsSync(folder) ? collectYamlFiles(folder).sort((a, b) => (a < b ? -1 : 1)) : [];
}

/** Node's recursive readdir is not used, because it stats every file and enters node_modules. */
function collectYamlFiles(folder: string): string[] {
  const prefix = join(folder, '-').slice(0, -1);
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = prefix + entry.name;
    if (entry.isDirectory() || (entry.isSymbolicLink() && isFolder(path)))
      return entry.name === 'node_modules' ? [] : collectYamlFiles(path);
    return /\.ya?ml$/i.test(entry.name) ? [path] : [];
  });
}
