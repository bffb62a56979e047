import { readFileSync, realpathSync, statSync } from 'node:fs';

import { recordInput } from '../../../sim/guard/host-inputs.ts';

/** The file system that module sources are read from. All paths are absolute. */
export interface ModuleFiles {
  /** Returns the type of the entry, following symlinks, or null if it does not exist. */
  kind(path: string): 'file' | 'folder' | null;
  /** Reads a file as UTF-8. Throws the same errors as `readFileSync`. */
  read(path: string): string;
  realPath(path: string): string;
  /** Cache of resolved specifiers. Undefined if the set of files can change. */
  readonly found: Map<string, string | null> | undefined;
}

/**
 * Reads from the host's disk and caches every result. Processes and runs that share an instance
 * read each file once, and see the same text even if the file is edited in the meantime.
 */
export class HostFiles implements ModuleFiles {
  readonly #kinds = new Map<string, 'file' | 'folder' | null>();
  readonly #texts = new Map<string, string>();
  readonly #realPaths = new Map<string, string>();
  readonly found = new Map<string, string | null>();

  kind(path: string): 'file' | 'folder' | null {
    let kind = this.#kinds.get(path);
    if (kind === undefined) {
      recordInput('type', path);
      const stat = statSync(path, { throwIfNoEntry: false });
      kind = stat === undefined ? null : stat.isDirectory() ? 'folder' : 'file';
      this.#kinds.set(path, kind);
    }
    return kind;
  }

  read(path: string): string {
    let text = this.#texts.get(path);
    if (text === undefined) {
      recordInput('content', path);
      text = readFileSync(path, 'utf8');
      this.#texts.set(path, text);
    }
    return text;
  }

  realPath(path: string): string {
    let real = this.#realPaths.get(path);
    if (real === undefined) {
      real = realpathSync(path);
      // A symlink may later be retargeted while its old target stays unchanged.
      if (real !== path) recordInput('content', path);
      this.#realPaths.set(path, real);
    }
    return real;
  }
}
