import {
  chownSync,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  utimesSync,
} from 'node:fs';
import { join } from 'node:path';

/** The modification time of every copy. Any write replaces it. */
const COPIED_AT_SECONDS = 1;

/**
 * Makes `target` equal to `source`. It copies only the files that changed since the last call, which
 * must have had the same source: a run changes a few dozen of a database's thousand files.
 */
export function restoreDirectory(
  source: string,
  target: string,
  owner: { readonly uid?: number; readonly gid?: number },
): void {
  const { uid, gid } = owner;
  const setOwner = (path: string): void => {
    if (uid !== undefined && gid !== undefined) chownSync(path, uid, gid);
  };
  if (mkdirSync(target, { recursive: true, mode: 0o700 }) !== undefined) setOwner(target);
  const surplus = new Set(readdirSync(target));
  for (const entry of readdirSync(source, { withFileTypes: true })) {
    const [from, to] = [join(source, entry.name), join(target, entry.name)];
    const exists = surplus.delete(entry.name);
    if (entry.isDirectory()) restoreDirectory(from, to, owner);
    else if (!exists || lstatSync(to).mtimeMs !== COPIED_AT_SECONDS * 1_000) {
      // Overwriting a file in place would make ext4 flush it to the disk.
      rmSync(to, { force: true });
      copyFileSync(from, to);
      utimesSync(to, COPIED_AT_SECONDS, COPIED_AT_SECONDS);
      setOwner(to);
    }
  }
  for (const name of surplus) rmSync(join(target, name), { recursive: true });
}
