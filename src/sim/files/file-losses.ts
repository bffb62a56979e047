import type { FileAct } from '../engine/unhashed-act.ts';
import type { FolderInode, Inode } from './inode.ts';

/** Reads the files that have one of the names, by path. It loads no directory of the project. */
export function readFiles(root: FolderInode, names: ReadonlySet<string>): Map<string, Uint8Array> {
  const found = new Map<string, Uint8Array>();
  const visit = (inode: Inode, path: string, name: string): void => {
    if (inode.kind === 'file' && names.has(name))
      found.set(path, Uint8Array.from(inode.bytes.read()));
    if (inode.kind === 'folder')
      for (const [entry, child] of inode.loadedEntries ?? [])
        visit(child, `${path}/${entry}`, entry);
  };
  visit(root, '', '');
  return found;
}

/** Compares the results of {@link readFiles} before and after a power loss. */
export function listLosses(
  old: ReadonlyMap<string, Uint8Array>,
  now: ReadonlyMap<string, Uint8Array>,
): FileAct[] {
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((path): FileAct[] => {
    const [before, after] = [old.get(path), now.get(path)];
    const isSame =
      before?.length === after?.length && before!.every((byte, at) => byte === after![at]);
    return isSame
      ? []
      : [{ kind: 'loss', file: path.slice(path.lastIndexOf('/') + 1), before, after }];
  });
}
