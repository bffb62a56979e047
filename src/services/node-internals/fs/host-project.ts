import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { basename, sep } from 'node:path';

import {
  AmbientGuard,
  recordInput,
  type PathTranslation,
  type ProjectFiles,
} from '../../../sim/index.ts';
import { fromPosixPath, toPosixPath } from '../../../util/index.ts';

/**
 * Exposes real directories, such as the project and its `node_modules`, to simulated file systems.
 * They are read on demand and never written.
 */
export function createHostProject(
  folders: readonly string[],
  paths?: PathTranslation,
): ProjectFiles {
  const runUnguarded = <T>(work: () => T): T => AmbientGuard.runUnguarded(work);
  return {
    folders: folders.map(toPosixPath),
    paths,
    entriesOf: (folder) =>
      runUnguarded(() =>
        readdirSync(fromPosixPath(folder), { withFileTypes: true })
          .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
          // Saved runs and build caches come and go, and must not change a run.
          .filter(({ name }) => name !== '.splitbrain')
          .filter(({ name }) => name !== '.cache' || basename(folder) !== 'node_modules')
          .map((entry) => ({
            name: entry.name,
            kind: entry.isFile() ? 'file' : entry.isDirectory() ? 'folder' : 'link',
          })),
      ),
    statOf: (file) =>
      runUnguarded(() => {
        const { size, mode } = statSync(fromPosixPath(file));
        return { sizeBytes: size, isExecutable: (mode & 0o111) !== 0 };
      }),
    read: (path) => {
      const file = fromPosixPath(path);
      recordInput('content', file);
      return runUnguarded(() => readFileSync(file));
    },
    onLookup: (path) => {
      recordInput('type', fromPosixPath(path));
    },
    onListing: (folder) => {
      recordInput('listing', fromPosixPath(folder));
    },
    targetOf: (link) =>
      runUnguarded(() => toPosixPath(readlinkSync(fromPosixPath(link))).replaceAll(sep, '/')),
  };
}
