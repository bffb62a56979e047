import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';

/** Folders that hold no source code of the running service. */
const IGNORED =
  /^(\..*|node_modules|dist|build|out|coverage|vendor|public|static|tests?|__\w+__|e2e|fixtures|examples?)$/;
const MAX_DEPTH = 8;
const MAX_FILES = 20_000;

/** Lists the files of a project as relative paths with `/`, the shallowest first. */
export function listProjectFiles(folder: string): string[] {
  const files: string[] = [];
  let level = ['.'];
  for (let depth = 0; depth < MAX_DEPTH && files.length < MAX_FILES; depth += 1)
    level = level.flatMap((parent) =>
      listEntries(join(folder, parent)).flatMap(({ name, isFolder }) => {
        if (!isFolder) files.push(posix.join(parent, name));
        return isFolder && !IGNORED.test(name) ? [posix.join(parent, name)] : [];
      }),
    );
  return files;
}

function listEntries(folder: string): { readonly name: string; readonly isFolder: boolean }[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }))
      .sort((one, other) => (one.name < other.name ? -1 : 1));
  } catch {
    // A database's bind mount is often unreadable.
    return [];
  }
}
