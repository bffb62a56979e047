import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';

import { recordInput } from '../../sim/guard/host-inputs.ts';
import { AmbientGuard } from '../../sim/guard/guard.ts';
import type { ProjectFiles } from '../../sim/files/project-files.ts';

/**
 * Exposes real directories, such as the project and its `node_modules`, to simulated file systems.
 * They are read on demand and never written.
 */
export function hostProject(folders: readonly string[]): ProjectFiles {
  const asTool = <T>(work: () => T): T => AmbientGuard.asTool(work);
  return {
    folders,
    entriesOf: (folder) =>
      asTool(() =>
        readdirSync(folder, { withFileTypes: true })
          .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
          .map((entry) => ({
            name: entry.name,
            kind: entry.isFile() ? 'file' : entry.isDirectory() ? 'folder' : 'link',
          })),
      ),
    statOf: (file) =>
      asTool(() => {
        const { size, mode } = statSync(file);
        return { sizeBytes: size, isExecutable: (mode & 0o111) !== 0 };
      }),
    read: (file) => {
      recordInput('content', file);
      return asTool(() => readFileSync(file));
    },
    onLookup: (path) => {
      recordInput('type', path);
    },
    onListing: (folder) => {
      recordInput('listing', folder);
    },
    targetOf: (link) => asTool(() => readlinkSync(link)),
  };
}
