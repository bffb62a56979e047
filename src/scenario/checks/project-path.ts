// The report page includes this file, so it cannot import `project/files` or the modules of Node.js.

import { AmbientGuard } from '../../sim/index.ts';
import { nodePath } from '../../util/index.ts';

/**
 * Returns the path of a file from the root of its workspace, or else of its package. Outside any
 * package, the path starts at the folder of `entry`.
 */
export function toProjectPath(file: string, entry: string = file): string {
  const path = nodePath();
  const { existsSync, readFileSync, realpathSync } = process.getBuiltinModule('node:fs');
  const isWorkspace = (folder: string): boolean => {
    if (existsSync(path.join(folder, 'pnpm-workspace.yaml'))) return true;
    try {
      return 'workspaces' in JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
    } catch {
      return false;
    }
  };
  const folders = [path.dirname(file)];
  for (const folder of folders)
    if (path.dirname(folder) !== folder) folders.push(path.dirname(folder));
  return AmbientGuard.runUnguarded(() => {
    const packages = folders.filter((folder) => existsSync(path.join(folder, 'package.json')));
    const root =
      folders.find(isWorkspace) ??
      packages[0] ??
      (existsSync(entry) ? path.dirname(realpathSync(entry)) : path.dirname(file));
    return path.relative(root, file).replaceAll(path.sep, '/');
  });
}
