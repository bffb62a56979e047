// Tells which package a path belongs to, what it has installed, and how it is built.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { listAncestors } from '../../../../util/index.ts';
import { quoteWord } from '../../command/invocation.ts';
import type { Package } from '../packages.ts';
import type { Deployment } from './deployment.ts';
import { isInside } from './source-index.ts';

/** Returns a shell command that runs in a folder of the project. */
export function inFolder(folder: string, command: string): string {
  return folder === '.' ? command : `(cd ${quoteWord(folder)} && ${command})`;
}

/** Returns the innermost package that contains a path. */
export function findOwner({ packages }: Deployment, path: string): Package | undefined {
  return packages.findLast(({ folder }) => isInside(folder, `${path}/`));
}

export function findInstalled(folder: string, name: string): string | undefined {
  return listAncestors(folder)
    .map((parent) => join(parent, 'node_modules', name))
    .find((path) => existsSync(path));
}

/** Returns the dependencies of a package that are not installed. */
export function listMissingDependencies({ folder }: Deployment, pack: Package): string[] {
  return Object.keys(pack.manifest.dependencies).filter(
    (name) => findInstalled(join(folder, pack.folder), name) === undefined,
  );
}

/** Returns the command that builds a package, or else the whole project. */
export function findBuildCommand(deployment: Deployment, path: string): string | undefined {
  for (const pack of [findOwner(deployment, path), findOwner(deployment, '.')]) {
    const names = Object.keys(pack?.manifest.scripts ?? {});
    const script =
      names.find((name) => name === 'build') ??
      names.find((name) => /^(?:build|compile|transpile)/.test(name));
    if (script !== undefined) return inFolder(pack!.folder, `npm run ${quoteWord(script)}`);
  }
  return undefined;
}
