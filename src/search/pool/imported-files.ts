import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { recordInput, type InputKind } from '../../sim/index.ts';
import { isInternalFile } from '../../util/index.ts';

/** `require` also reads its sources through `readFileSync`. */
const READERS: readonly (readonly [owner: object, name: string, kind: InputKind])[] = [
  [fs, 'readFileSync', 'content'],
  [fs, 'readFile', 'content'],
  [fs, 'createReadStream', 'content'],
  [fs.promises, 'readFile', 'content'],
  [fs, 'openSync', 'content'],
  [fs, 'open', 'content'],
  [fs.promises, 'open', 'content'],
  [process, 'loadEnvFile', 'content'],
  [fs, 'readdirSync', 'listing'],
  [fs, 'readdir', 'listing'],
  [fs.promises, 'readdir', 'listing'],
  [fs, 'existsSync', 'type'],
];

/**
 * Records what the user's module imports and reads while it loads, such as a schema or a
 * configuration file.
 */
export async function recordWhileLoading<T>(load: () => Promise<T>): Promise<T> {
  const restores = READERS.map(([owner, name, kind]) => {
    const original = Reflect.get(owner, name) as (...args: unknown[]) => unknown;
    const recording = (...args: unknown[]): unknown => {
      if (!name.startsWith('open') || isOpenedToRead(args)) recordPath(kind, args[0]);
      return original(...args);
    };
    Reflect.set(owner, name, recording);
    return () => {
      if (Reflect.get(owner, name) === recording) Reflect.set(owner, name, original);
    };
  });
  syncBuiltinESMExports();
  try {
    return await load();
  } finally {
    for (const restore of restores) restore();
    syncBuiltinESMExports();
  }
}

/** A log is no input, and a device or a pipe cannot be read twice. */
function isOpenedToRead([path, flags]: readonly unknown[]): boolean {
  const writes =
    typeof flags === 'number' ? flags !== 0 : typeof flags === 'string' && flags !== 'r';
  try {
    return !writes && fs.statSync(path as string).isFile();
  } catch {
    return false;
  }
}

/** Records a path or a `file:` URL as an input, and ignores any other value. */
export function recordPath(kind: InputKind, target: unknown): void {
  const name =
    target instanceof URL && target.protocol === 'file:' ? fileURLToPath(target) : target;
  if (typeof name !== 'string') return;
  const path = resolve(name);
  // splitbrain's code is identified by its version.
  if (!isInternalFile(path)) recordInput(kind, path);
}
