/** What the project's folder on the host says of one of its entries. */
export interface ProjectEntry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'link';
}

/** The project's own files: they lie beneath a machine's file system, and are read as they were, never written. */
export interface ProjectFiles {
  /** Absolute paths of the folders that are there with all that is in them. */
  readonly folders: readonly string[];
  entriesOf(folder: string): readonly ProjectEntry[];
  statOf(file: string): { readonly sizeBytes: number; readonly isExecutable: boolean };
  read(file: string): Uint8Array;
  targetOf(link: string): string;
  /** A process looked for this path, whether or not it exists. */
  onLookup?(path: string): void;
  /** A process listed this directory. */
  onListing?(folder: string): void;
}

export const NO_PROJECT: ProjectFiles = {
  folders: [],
  entriesOf: () => [],
  statOf: () => ({ sizeBytes: 0, isExecutable: false }),
  read: () => new Uint8Array(0),
  targetOf: () => '',
};
