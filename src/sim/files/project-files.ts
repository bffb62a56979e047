/** An entry of a real directory in the user's project. */
export interface ProjectEntry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link';
}

/** A disk has the project at its real path, but processes see it at the same path on every host. */
export interface PathTranslation {
  toDisk(path: string): string;
  toSimulated(path: string): string;
}

/**
 * Read-only access to the user's real project files, which form the initial content of each
 * machine's file system.
 */
export interface ProjectFiles {
  /** Absolute paths of the directories that are visible, including their subdirectories. */
  readonly folders: readonly string[];
  readonly paths?: PathTranslation | undefined;
  entriesOf(folder: string): readonly ProjectEntry[];
  statOf(file: string): { readonly sizeBytes: number; readonly isExecutable: boolean };
  read(file: string): Uint8Array;
  targetOf(link: string): string;
  /** Called when a process looks up a path, whether or not it exists. */
  onLookup?(path: string): void;
  /** Called when a process lists a directory. */
  onListing?(folder: string): void;
}

export const NO_PROJECT: ProjectFiles = {
  folders: [],
  entriesOf: () => [],
  statOf: () => ({ sizeBytes: 0, isExecutable: false }),
  read: () => new Uint8Array(0),
  targetOf: () => '',
};
