// Overview: Reads from a package's scripts how it runs its TypeScript, for a service whose own
// options leave that open.

import { basename, dirname, resolve } from 'node:path';

import { isTypeScriptLoader } from '../../runtime/index.ts';
import { findPackage, PROJECT_FILES, tryReadManifest } from '../files/index.ts';

/** A call of `node`, up to the end of its command. */
const NODE_CALL = /(?<![\w./-])node +([^&|;]+)/g;
const BUILD_OUTPUT =
  /^(?:\.\/)?\.?(?:dist|build|built|out|output|lib|compiled)(?:[-_]\w+)?(?:\/|$)/;

interface PackageScripts {
  readonly folder: string;
  readonly main: string;
  readonly scripts: readonly string[];
}

/** Reads the package of a file, and that of the working directory. */
function readPackages(file: string, cwd: string): PackageScripts[] {
  return [...new Set([findPackage(dirname(file)), findPackage(cwd)])].flatMap((folder) => {
    const manifest = folder === undefined ? null : tryReadManifest(folder, PROJECT_FILES);
    if (folder === undefined || manifest === null) return [];
    const scripts = Object.values(manifest.scripts ?? {}).map(String);
    return [{ folder, main: String(manifest.main), scripts }];
  });
}

function listNodeArguments(script: string): string[] {
  return [...script.matchAll(NODE_CALL)].flatMap(([, rest]) => rest!.match(/[^\s"']+/g) ?? []);
}

/** Returns true if a script gives the file to `node` without a loader. */
export function isStartedByNode(file: string, cwd: string): boolean {
  return readPackages(file, cwd).some(({ folder, main, scripts }) =>
    scripts.some(
      (script) =>
        !script.split(/[\s="']/).some(isTypeScriptLoader) &&
        listNodeArguments(script).some(
          (word) => resolve(folder, word === '.' ? main : word) === file,
        ),
    ),
  );
}

/** Returns true if the package starts its build output, for which this source file stands in. */
export function isBuiltSource(file: string, cwd: string): boolean {
  const outputName = basename(file).replace(/ts$/, 'js');
  const isOutput = (folder: string, path: string): boolean =>
    BUILD_OUTPUT.test(path)
      ? !/\.[cm]?ts$/.test(path)
      : basename(path) === outputName && dirname(resolve(folder, path)) !== dirname(file);
  const startsOutput = ({ folder, main, scripts }: PackageScripts): boolean =>
    scripts.some(
      (script) =>
        /\bnest start\b/.test(script) ||
        listNodeArguments(script).some((word) => isOutput(folder, word === '.' ? main : word)),
    );
  return readPackages(file, cwd).some(startsOutput) && !isStartedByNode(file, cwd);
}
