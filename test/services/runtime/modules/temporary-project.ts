import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { onTestFinished } from 'vitest';

import { graphWith, write } from './compare.ts';

/** The content of a file: text, an object to write as JSON, or a symbolic link. */
export type ProjectFiles = Readonly<Record<string, string | object>>;

class Link {
  readonly target: string;

  constructor(target: string) {
    this.target = target;
  }
}

/** The target is absolute, or relative to the link. */
export const linkTo = (target: string): Link => new Link(target);

/** Writes a project that is removed when the test ends, and returns its directory. */
export function createProject(files: ProjectFiles): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-project-')));
  onTestFinished(() => {
    rmSync(root, { recursive: true, force: true });
  });
  for (const [name, content] of Object.entries(files)) {
    const path = join(root, name);
    mkdirSync(dirname(path), { recursive: true });
    if (content instanceof Link) symlinkSync(content.target, path);
    else write(path, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return root;
}

/** Loads a file in a new module graph, and returns its export `result`. */
export function loadResult(root: string, entry = 'main.ts'): unknown {
  return (graphWith({}).start(join(root, entry)) as { readonly result: unknown }).result;
}
