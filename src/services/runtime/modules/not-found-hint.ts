import { dirname, join, relative } from 'node:path';

import { findWorkspaceRoot, listWorkspaces, tryReadManifest } from '../../project/files/index.ts';
import { isRecord, listAncestors } from '../../../util/index.ts';
import { getPackageName } from './module-error.ts';
import {
  DISK,
  findPackage,
  findSourceFile,
  getPackageRoot,
  isInstalled,
} from './typescript/source-files.ts';
import { matchPattern, type TsConfig } from './typescript/tsconfig.ts';

const PACKAGE_NAME = /^(?:@[\w-][\w.-]*\/)?[a-z\d][\w.-]*$/i;
const BUILD_ADVICE = 'Build that package, or point its "main" or "exports" at the source file.';

/**
 * Returns the fix for a module that was not found. It suggests a name from the registry only as a
 * last resort, because for an alias or a workspace package that would install a stranger's code.
 * Paths are relative to the importing file, because a service may log or send the message.
 */
export function getNotFoundHint(specifier: string, from: string, config: TsConfig | null): string {
  const folder = dirname(from);
  const show = (path: string): string => relative(folder, path).replaceAll('\\', '/') || '.';
  if (/^(?:\.{0,2}[\\/]|\.{1,2}$|file:|[a-z]:\\)/i.test(specifier))
    return isLinkedPackage(specifier) ? BUILD_ADVICE : 'Check the path and its spelling.';
  if (specifier.startsWith('#')) return 'Check "imports" in package.json.';
  const name = getPackageName(specifier);
  const install = `Is it installed? 'npm install ${name}' adds it to the project.`;
  // Packages probe for optional dependencies all the time, so this case must be fast.
  if (isInstalled(from)) return install;

  // The pattern `*` matches every package.
  const aliases = { ...config?.paths, '*': [] };
  const [target] = matchPattern(aliases, specifier, (paths) => paths);
  if (config !== null && target !== undefined)
    return findSourceFile(DISK, target) === null
      ? `"paths" in ${show(config.path)} maps it to ${show(target)}, which does not exist. Correct the import or the alias.`
      : `It is an alias in ${show(config.path)}, which applies only to TypeScript files. Start the service from its source, or rewrite the aliases in the build.`;
  const installed = findPackage(DISK, name, folder);
  if (installed !== null) {
    const real = DISK.realPath(installed);
    return isInstalled(real)
      ? `${name} is installed but has no such file. Check the path, or reinstall the project's dependencies.`
      : `${name} is the local package in ${show(real)}, which has no such entry file. ${BUILD_ADVICE}`;
  }
  const member = findWorkspacePackage(name, folder);
  if (member !== undefined)
    return `${name} is the workspace package in ${show(member)}, but it is not linked. List it as a dependency, and install the dependencies in the root of the workspace.`;
  if (isDependency(name, folder))
    return `package.json lists ${name}, but it is not installed. Install the project's dependencies.`;
  const isLocal = [config?.baseUrl, config && dirname(config.path)].some(
    (base) => base != null && specifier !== name && DISK.kind(join(base, name)) === 'folder',
  );
  return isLocal || !PACKAGE_NAME.test(name)
    ? 'It looks like a path alias. Check its spelling, and "paths" and "baseUrl" in tsconfig.json.'
    : install;
}

/** Returns true if the path leads through `node_modules` to a package of the project. */
function isLinkedPackage(path: string): boolean {
  const root = getPackageRoot(path);
  return root !== null && DISK.kind(root) !== null && !isInstalled(DISK.realPath(root));
}

function findWorkspacePackage(name: string, from: string): string | undefined {
  const root = findWorkspaceRoot(from, DISK);
  try {
    const folders = root === null ? [] : [root, ...listWorkspaces(root, DISK)];
    return folders.find((folder) => tryReadManifest(folder, DISK)?.name === name);
  } catch {
    return undefined; // A malformed declaration must not replace the error that the hint is for.
  }
}

function isDependency(name: string, from: string): boolean {
  return listAncestors(from).some((folder) => {
    const manifest = tryReadManifest(folder, DISK);
    return [manifest?.dependencies, manifest?.devDependencies].some(
      (list) => isRecord(list) && Object.hasOwn(list, name),
    );
  });
}
