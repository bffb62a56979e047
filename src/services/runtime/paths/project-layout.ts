import { basename, dirname, join, posix, relative, sep } from 'node:path';

import { findWorkspaceRoot } from '../../project/files/index.ts';
import { AmbientGuard } from '../../../sim/index.ts';
import {
  getOrCreate,
  isInside,
  isInternalFile,
  listAncestors,
  toPosixPath,
} from '../../../util/index.ts';
import { DISK, isInstalled, listPackageFolders } from '../modules/typescript/source-files.ts';
import type { ProgramSource } from '../process/process-sources.ts';
import {
  findProjectFolders,
  findScope,
  isShared,
  type ProjectFolders,
} from '../project-folders.ts';
import { ProjectPaths, SIMULATED_ROOT, type FolderName } from './project-paths.ts';

/** The numbers stand for the project's ancestors, so that `join(__dirname, '../..')` still works. */
const PROJECT = `${SIMULATED_ROOT}/6/5/4/3/2/1/project-root`;
const LEVELS = 6;

const known = new WeakMap<ProjectFolders, ProjectPaths>();

/** Gives each folder that the programs can read a name that does not depend on its location. */
export function getProjectPaths(cwd: string, programs: readonly ProgramSource[]): ProjectPaths {
  const folders = findProjectFolders(cwd, programs);
  return getOrCreate(known, folders, () =>
    AmbientGuard.runUnguarded(() => nameFolders(findRoot(cwd, programs), folders)),
  );
}

function contains(folder: string, path: string): boolean {
  return folder === path || isInside(folder, path);
}

function resolveLinks(path: string): string {
  return DISK.kind(path) === null ? path : DISK.realPath(path);
}

/** Returns the folder that has all programs. The names below it belong to the project. */
function findRoot(commandFolder: string, programs: readonly ProgramSource[]): string {
  const homes = programs.map((program) => {
    const [entry, cwd] = [resolveLinks(program.entry), resolveLinks(program.cwd ?? commandFolder)];
    const start = isInstalled(entry) || isInternalFile(entry) ? cwd : dirname(entry);
    const scope = findScope(start);
    const isHome = (folder: string): boolean =>
      (folder === scope || folder === cwd) && !isShared(folder);
    return findWorkspaceRoot(start, DISK) ?? listAncestors(start).find(isHome) ?? start;
  });
  const [first = commandFolder] = homes;
  const hasAll = (folder: string): boolean => homes.every((home) => contains(folder, home));
  return listAncestors(first).find((folder) => hasAll(folder) && !isShared(folder)) ?? first;
}

function nameFolders(root: string, { readable, links }: ProjectFolders): ProjectPaths {
  if (dirname(root) === root) return ProjectPaths.UNCHANGED;
  const names = new Map([[root, PROJECT]]);
  const add = (real: string, simulated: string): void => {
    if (!names.has(real) && !contains(root, real) && !isShared(real)) names.set(real, simulated);
  };
  const addPackages = (folder: string, simulated: string): void => {
    add(resolveLinks(folder), simulated);
    add(folder, simulated);
  };
  const levels = Array.from({ length: LEVELS + 1 }, (_, level) => {
    const up = '../'.repeat(level) + '.';
    return [join(root, up), posix.join(PROJECT, up)] as const;
  });

  addPackages(join(root, 'node_modules'), `${PROJECT}/node_modules`);
  const hoisted = listPackageFolders(dirname(root)).find((one) => DISK.kind(one) === 'folder');
  if (hoisted !== undefined) addPackages(hoisted, `${SIMULATED_ROOT}/node_modules`);
  const ancestors = [...levels, [dirname(hoisted ?? sep), SIMULATED_ROOT] as const];

  for (const [target, packageName] of links) {
    if (contains(target, root) || [...names.keys()].some((one) => contains(one, target))) continue;
    let name = `${SIMULATED_ROOT}/linked-${packageName.replace('/', '+')}`;
    while (ancestors.some(([, taken]) => taken === name)) name += '+';
    const isStore = basename(target) === 'node_modules';
    ancestors.push([isStore ? dirname(target) : target, name]);
    add(target, isStore ? `${name}/node_modules` : name);
  }

  for (const [real, simulated] of levels)
    if (readable.some((one) => contains(one, real) && !isShared(one))) add(real, simulated);
  // A folder comes before the links that lead to it, so that their common name leads to it.
  for (const folder of [...readable.map(resolveLinks), ...readable]) {
    const real = resolveLinks(folder);
    const [above, name] = levels.find(([ancestor]) => contains(ancestor, real)) ?? [];
    if (above !== undefined)
      add(folder, names.get(real) ?? posix.join(name!, ...relative(above, real).split(sep)));
  }
  return new ProjectPaths([...names].map(toFolderName), ancestors.map(toFolderName));
}

function toFolderName([real, simulated]: readonly [string, string]): FolderName {
  return { real: toPosixPath(real), simulated };
}
