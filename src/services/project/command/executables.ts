import { closeSync, openSync, readSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { decodeLeniently, listAncestors } from '../../../util/index.ts';
import type { CommandPlan } from '../../runtime/index.ts';
import {
  getKind,
  PROJECT_FILES,
  ProjectError,
  readManifest,
  readText,
  showPath,
} from '../files/index.ts';
import type { Invocation } from './invocation.ts';

const SHEBANG_BYTES = 256;
/** Finds the script in a wrapper that pnpm, or npm on Windows, writes in place of a link. */
const SHIM_TARGET = /"\$basedir\/(\.\.\/[^"]+)" +"\$@"/;

/** Finds the executable that an installed package provides, by its name or the package's. */
export function findBin(name: string, cwd: string): string | null {
  for (const folder of listAncestors(cwd)) {
    const link = join(folder, 'node_modules', '.bin', name);
    if (getKind(link) === 'file') return followBin(link);
    const root = join(folder, 'node_modules', name);
    const { bin = {} } = readManifest(root, PROJECT_FILES) ?? {};
    const [only, ...others] = typeof bin === 'string' ? [bin] : Object.values(bin);
    if (only !== undefined && others.length === 0) return join(root, only);
  }
  return null;
}

/** Returns the script behind an entry of `node_modules/.bin`. */
export function followBin(link: string): string {
  const file = realpathSync(link);
  const target = /sh$/.test(readShebang(file).join(' '))
    ? SHIM_TARGET.exec(readText(file))?.[1]
    : undefined;
  return target === undefined ? file : realpathSync(resolve(dirname(file), target));
}

/** Resolves a file that is run directly, by its `#!` line or else its extension. */
export function resolveExecutable(
  file: string,
  args: readonly string[],
  invocation: Invocation,
): CommandPlan {
  const interpreter = readShebang(file);
  if (interpreter.length > 0) return invocation.run([...interpreter, file, ...args], invocation);
  if (/\.[cm]?[jt]s$/.test(file)) return invocation.run(['node', file, ...args], invocation);
  if (file.endsWith('.sh')) return invocation.run(['sh', file, ...args], invocation);
  throw new ProjectError(
    `${showPath(file)} is neither a Node.js program nor a shell script`,
    'Remove this step, or do its work in a Node.js script.',
  );
}

function readShebang(file: string): string[] {
  const head = Buffer.alloc(SHEBANG_BYTES);
  const descriptor = openSync(file, 'r');
  const length = readSync(descriptor, head);
  closeSync(descriptor);
  return /^#!(.*)/.exec(decodeLeniently(head.subarray(0, length)))?.[1]!.match(/\S+/g) ?? [];
}
