import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { AmbientGuard } from '../../sim/guard/guard.ts';
import { isInside } from '../../util/text/paths.ts';
import { DISK, isInstalled, listPackageFolders } from './modules/typescript/source-files.ts';
import { findWorkspaceRoot } from './modules/workspaces.ts';

/** By working directory. Like module sources, they are read once in each thread. */
const known = new Map<string, readonly string[]>();

/**
 * Returns the real directories that services can read: the working directory, its workspace, and
 * every place from which a package can be loaded. None is inside another.
 */
export function listProjectFolders(cwd: string): readonly string[] {
  let folders = known.get(cwd);
  folders ??= AmbientGuard.runUnguarded(() => findFolders(cwd));
  known.set(cwd, folders);
  return folders;
}

function findFolders(cwd: string): string[] {
  const folders: string[] = [];
  const searched = new Set<string>();
  const add = (folder: string): void => {
    if (folders.some((other) => other === folder || isInside(other, folder))) return;
    folders.push(folder);
    for (const packages of listPackageFolders(folder)) search(packages);
  };
  const search = (packages: string): void => {
    if (searched.has(packages) || DISK.kind(packages) !== 'folder') return;
    searched.add(packages);
    add(packages);
    add(DISK.realPath(packages));
    // pnpm puts a package's dependencies next to it.
    for (const target of listLinkTargets(packages))
      add(
        isInstalled(target)
          ? target.replace(/(?<=node_modules)(?![^]*node_modules)[^]*/, '')
          : target,
      );
  };
  add(cwd);
  const root = findWorkspaceRoot(DISK, cwd);
  if (root !== null && dirname(root) !== root) add(root);
  return folders.filter((folder) => !folders.some((other) => isInside(other, folder)));
}

/** Returns the directories that the linked packages in a `node_modules` lead to. */
function listLinkTargets(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.name.startsWith('@')) return listLinkTargets(path);
      return entry.isSymbolicLink() && DISK.kind(path) === 'folder' ? [DISK.realPath(path)] : [];
    });
  } catch {
    return []; // The module loader cannot read it either.
  }
}
