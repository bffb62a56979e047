import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { listAncestors } from '../../../util/ancestors.ts';
import { compareText } from '../../../util/text/compare.ts';
import { isObject, toStrings } from './typescript/config-json.ts';
import { readManifest } from './typescript/project.ts';
import { type SourceFiles } from './typescript/source-files.ts';

/** How many directories below the root of a workspace its packages are looked for. */
const MAX_PACKAGE_DEPTH = 3;

/** Returns the nearest root of an npm, Yarn, Bun or pnpm workspace, or null. */
export function findWorkspaceRoot(files: SourceFiles, from: string): string | null {
  const isRoot = (folder: string): boolean => {
    if (files.kind(join(folder, 'pnpm-workspace.yaml')) === 'file') return true;
    const workspaces = tryReadManifest(files, folder)?.['workspaces'];
    return toStrings(isObject(workspaces) ? workspaces['packages'] : workspaces).length > 0;
  };
  return listAncestors(from).find(isRoot) ?? null;
}

/** Returns the directory of the package with this name in a workspace, or null. */
export function findWorkspacePackage(
  files: SourceFiles,
  folder: string,
  name: string,
  depth = 0,
): string | null {
  if (tryReadManifest(files, folder)?.['name'] === name) return folder;
  if (depth === MAX_PACKAGE_DEPTH) return null;
  for (const child of listFolders(folder)) {
    const found = findWorkspacePackage(files, join(folder, child), name, depth + 1);
    if (found !== null) return found;
  }
  return null;
}

/** An unrelated `package.json` that is malformed must not stop the service. */
export function tryReadManifest(
  files: SourceFiles,
  folder: string,
): Record<string, unknown> | null {
  try {
    return readManifest(files, folder);
  } catch {
    return null;
  }
}

function listFolders(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !/^\.|^node_modules$/.test(entry.name))
      .map(({ name }) => name)
      .sort(compareText);
  } catch {
    return [];
  }
}
