import { readFileSync, realpathSync, statSync } from 'node:fs';

import { recordInput } from '../../../sim/guard/host-inputs.ts';

/** Where the sources of modules are read from. Paths are absolute. */
export interface ModuleFiles {
  /** What is there, links followed; null: nothing. */
  kind(path: string): 'file' | 'folder' | null;
  /** The text of a file, as UTF-8. Throws what `readFileSync` would. */
  read(path: string): string;
  realPath(path: string): string;
  /** Which files specifiers mean, kept for as long as the same files are there; undefined: they may change. */
  readonly found: Map<string, string | null> | undefined;
}

/**
 * The host's disk, each answer remembered: whoever shares one instance among processes and runs reads a file once,
 * and all of them see the same text, even while somebody edits it.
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
      // A link may later point to another file, while its old target stays as it was.
      if (real !== path) recordInput('content', path);
      this.#realPaths.set(path, real);
    }
    return real;
  }
}
