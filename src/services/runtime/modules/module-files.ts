import { readFileSync } from 'node:fs';

import { recordInput } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { HostTypeScript } from './host-typescript.ts';
import { Compilations } from './typescript/compilations.ts';
import { DISK, type SourceFiles } from './typescript/source-files.ts';

/** The file system that module sources are read from. */
export interface ModuleFiles extends SourceFiles {
  /** Cache of resolved specifiers. Undefined if the set of files can change. */
  readonly found: Map<string, string | null> | undefined;
  readonly typescript: HostTypeScript;
  readBytes(path: string): Uint8Array;
}

/**
 * Reads from the host's disk and caches every result. Processes and runs that share an instance
 * read each file once, and see the same text even if the file is edited in the meantime.
 */
export class HostFiles implements ModuleFiles {
  readonly #kinds = new Map<string, 'file' | 'folder' | null>();
  readonly #texts = new Map<string, string>();
  readonly #bytes = new Map<string, Uint8Array>();
  readonly #realPaths = new Map<string, string>();
  readonly found = new Map<string, string | null>();
  readonly compilations = new Compilations((path) => {
    recordInput('content', path);
  });
  readonly #typescript = new Map<string | null, HostTypeScript>();

  get typescript(): HostTypeScript {
    return this.getTypeScript(null);
  }

  /** Returns the TypeScript support for processes that name this config, or that name none. */
  getTypeScript(configPath: string | null): HostTypeScript {
    if (!this.#typescript.has(configPath))
      this.#typescript.set(configPath, new HostTypeScript(this, this.compilations, configPath));
    return this.#typescript.get(configPath)!;
  }

  listTypeScript(): HostTypeScript[] {
    return [...this.#typescript.values()];
  }

  kind(path: string): 'file' | 'folder' | null {
    let kind = this.#kinds.get(path);
    if (kind === undefined) {
      recordInput('type', path);
      kind = DISK.kind(path);
      this.#kinds.set(path, kind);
    }
    return kind;
  }

  read(path: string): string {
    let text = this.#texts.get(path);
    if (text === undefined) {
      recordInput('content', path);
      text = DISK.read(path);
      this.#texts.set(path, text);
    }
    return text;
  }

  readBytes(path: string): Uint8Array {
    return getOrCreate(this.#bytes, path, () => {
      recordInput('content', path);
      return readFileSync(path);
    });
  }

  realPath(path: string): string {
    let real = this.#realPaths.get(path);
    if (real === undefined) {
      real = DISK.realPath(path);
      // A symlink may later be retargeted while its old target stays unchanged.
      if (real !== path) recordInput('content', path);
      this.#realPaths.set(path, real);
    }
    return real;
  }
}
