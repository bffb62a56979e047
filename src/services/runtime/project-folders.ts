import { readdirSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';

import { isInside, listAncestors } from '../../util/index.ts';
import { AmbientGuard } from '../../sim/index.ts';
import { DISK, isInstalled, listPackageFolders } from './modules/typescript/source-files.ts';
import { findWorkspaceRoot } from '../project/files/index.ts';
import type { ProgramSource } from './process/process-sources.ts';

export interface ProjectFolders {
  /** See {@link listProjectFolders}. */
  readonly readable: readonly string[];
  /** For each folder that a link in `node_modules` leads to, the name of the first such package. */
  readonly links: ReadonlyMap<string, string>;
}

/** By working directory and programs. Like module sources, they are read once in each thread. */
const known = new Map<string, ProjectFolders>();

/**
 * Returns the real directories that services can read: the working directories, the programs'
 * packages, their workspaces, and every place from which a package can be loaded. None is inside
 * another.
 */
export function listProjectFolders(
  cwd: string,
  programs: readonly ProgramSource[],
): readonly string[] {
  return findProjectFolders(cwd, programs).readable;
}

export function findProjectFolders(
  cwd: string,
  programs: readonly ProgramSource[],
): ProjectFolders {
  const key = JSON.stringify([cwd, programs.map((program) => [program.entry, program.cwd])]);
  let folders = known.get(key);
  folders ??= AmbientGuard.runUnguarded(() =>
    findFolders(cwd, programs.flatMap(listProgramFolders)),
  );
  known.set(key, folders);
  return folders;
}

/** Returns the nearest folder with a `package.json`. */
export function findScope(start: string): string | undefined {
  return listAncestors(start).find((folder) => DISK.kind(join(folder, 'package.json')) === 'file');
}

function listProgramFolders({ entry, cwd }: ProgramSource): string[] {
  return [cwd, findScope(dirname(entry)), dirname(entry)]
    .filter((folder) => folder !== undefined && DISK.kind(folder) === 'folder')
    .flatMap((folder) => [folder!, DISK.realPath(folder!)]);
}

/** Directories such as these hold much more than the project, and change all the time. */
export function isShared(folder: string): boolean {
  return dirname(folder) === folder || folder === homedir() || folder === tmpdir();
}

function findFolders(cwd: string, programFolders: readonly string[]): ProjectFolders {
  const links = new Map<string, string>();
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
    for (const link of listLinks(packages)) {
      const target = DISK.realPath(link);
      const folder = isInstalled(target)
        ? target.replace(/(?<=node_modules)(?![^]*node_modules)[^]*/, '')
        : target;
      if (!links.has(folder)) links.set(folder, relative(packages, link).replace(sep, '/'));
      add(folder);
    }
  };
  add(cwd);
  for (const start of [cwd, ...programFolders])
    for (const folder of [start, findWorkspaceRoot(start, DISK)])
      if (folder !== null && !isShared(folder)) add(folder);
  const readable = folders.filter((folder) => !folders.some((other) => isInside(other, folder)));
  return { readable, links };
}

/** Returns the packages in a `node_modules` that are links. */
function listLinks(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.name.startsWith('@')) return listLinks(path);
      return entry.isSymbolicLink() && DISK.kind(path) === 'folder' ? [path] : [];
    });
  } catch {
    return []; // The module loader cannot read it either.
  }
}
