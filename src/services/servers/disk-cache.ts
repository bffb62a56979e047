// Overview: Keeps the results of slow set-up between commands, in one file for each entry. An entry
// is only ever a shortcut: if it is missing, damaged or cannot be written, the caller does the work.

import { createHash } from 'node:crypto';
import { accessSync, constants, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { DefaultDeserializer, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';

import { copyBytes, listAncestors, writeCacheFile } from '../../util/index.ts';

const MAX_TOTAL_BYTES = 200_000_000;
/** Entries and unfinished writes. The TypeScript compiler has other files in the same directory. */
const OWN_FILE = /-[\da-f]{32}\.gz$|^\.splitbrain-\w+\.part$/;

/** One file of the cache. Its value is anything that `structuredClone` accepts. */
export class CacheEntry<Value> {
  readonly #folder: string;
  readonly #file: string;

  /** @param key Everything that the value depends on, as JSON data. Only its hash is stored. */
  constructor(kind: string, key: unknown) {
    // Files are private, so each user needs their own.
    const hash = createHash('sha256').update(JSON.stringify([process.getuid?.(), key]));
    this.#folder = findCacheFolder(process.cwd());
    this.#file = join(this.#folder, `${kind}-${hash.digest('hex').slice(0, 32)}.gz`);
  }

  /** Returns null if the entry is missing, or if the checksum of gzip shows that it is damaged. */
  read(): Value | null {
    try {
      const deserializer = new CopyingDeserializer(gunzipSync(readFileSync(this.#file)));
      deserializer.readHeader();
      return deserializer.readValue() as Value;
    } catch {
      return null;
    }
  }

  write(value: Value): void {
    if (!writeCacheFile(this.#file, () => gzipSync(serialize(value), { level: 1 }))) return;
    try {
      evictEntries(this.#folder);
    } catch {
      // The entries belong to another user.
    }
  }
}

/** By default, byte arrays are views of the whole input, which `postMessage` would copy each time. */
class CopyingDeserializer extends DefaultDeserializer {
  _readHostObject(): unknown {
    // @ts-expect-error -- Node.js documents this method, but its types lack it.
    // eslint-disable-next-line @typescript-eslint/no-unsafe-call
    const view: unknown = super._readHostObject();
    if (!(view instanceof Uint8Array)) return view;
    return Buffer.isBuffer(view) ? Buffer.from(copyBytes(view).buffer) : copyBytes(view);
  }
}

/** Services cannot see either of these directories, so the cache never changes a run. */
function findCacheFolder(cwd: string): string {
  const packages = listAncestors(cwd)
    .map((folder) => join(folder, 'node_modules'))
    .find((folder) => canAccess(folder, constants.F_OK));
  const fallback = join(cwd, '.splitbrain', 'cache');
  if (packages === undefined) return fallback;
  const folder = join(packages, '.cache', 'splitbrain');
  const existing = listAncestors(folder).find((one) => canAccess(one, constants.F_OK))!;
  return canAccess(existing, constants.W_OK) ? folder : fallback;
}

function canAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** Removes the least recently used entries that exceed the limit. */
function evictEntries(folder: string): void {
  const entries = readdirSync(folder)
    .filter((name) => OWN_FILE.test(name))
    .flatMap((name) => {
      const file = join(folder, name);
      const stats = statSync(file, { throwIfNoEntry: false });
      if (stats === undefined) return [];
      return [{ file, sizeBytes: stats.size, usedMs: Math.max(stats.atimeMs, stats.mtimeMs) }];
    });
  let totalBytes = 0;
  for (const { file, sizeBytes } of entries.sort((a, b) => b.usedMs - a.usedMs)) {
    totalBytes += sizeBytes;
    if (totalBytes > MAX_TOTAL_BYTES) rmSync(file, { force: true });
  }
}

/** Returns a text that changes when an installed file is replaced, without reading the file. */
export function identifyFile(path: string): string {
  try {
    const { size, mtimeMs, ctimeMs } = statSync(path);
    return `${path} ${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    return `${path} missing`;
  }
}
