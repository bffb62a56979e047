import { join } from 'node:path';

import { toError, visible } from '../../../util/index.ts';
import { getLine, ProjectError, showPath } from './project-error.ts';

type Variables = Readonly<Record<string, string>>;

/** The fields of a `package.json` that splitbrain uses. Their types are not checked. */
export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly main?: string;
  readonly bin?: string | Variables;
  readonly scripts?: Variables;
  readonly dependencies?: Variables;
  readonly devDependencies?: Variables;
  readonly config?: Readonly<Record<string, unknown>>;
  readonly workspaces?: unknown;
  readonly nodemonConfig?: object;
}

/** Access to files. The module loader has its own, which decides what a run depends on. */
export interface Files {
  kind(path: string): 'file' | 'folder' | null;
  read(path: string): string;
}

/**
 * Reads a JSON object, or returns null if the file does not exist.
 * @throws ProjectError
 */
export function readJson(file: string, files: Files): object | null {
  if (files.kind(file) !== 'file') return null;
  const text = files.read(file);
  try {
    return Object(JSON.parse(text)) as object;
  } catch (error) {
    const problem = toError(error).message.replace(
      /( in JSON)? at position[^]*|, (\.\.\.)?"[^]*/,
      '',
    );
    const place = `${showPath(file)}:${getLine(text, findSyntaxError(text))}`;
    throw new ProjectError(`not valid JSON: ${visible(problem)}`, 'Correct the syntax.', place);
  }
}

/** Returns the length of the longest prefix that JSON could continue. Not every error states it. */
function findSyntaxError(text: string): number {
  const canContinue = (prefix: string): boolean => {
    try {
      JSON.parse(prefix);
      return true;
    } catch (error) {
      const { message } = error as Error;
      return (
        message.includes('end of JSON') ||
        Number(/position (\d+)/.exec(message)?.[1]) >= prefix.length
      );
    }
  };
  // A file that was cut off is often large, and needs no search.
  if (canContinue(text)) return text.length;
  let [valid, invalid] = [0, text.length + 1];
  while (invalid - valid > 1) {
    const middle = (valid + invalid) >> 1;
    if (canContinue(text.slice(0, middle))) valid = middle;
    else invalid = middle;
  }
  return valid;
}

/** Reads the `package.json` in a directory like {@link readJson}. */
export function readManifest(folder: string, files: Files): Manifest | null {
  return readJson(join(folder, 'package.json'), files);
}

/** Returns null for a malformed `package.json` too, because an unrelated one must not stop a run. */
export function tryReadManifest(folder: string, files: Files): Manifest | null {
  try {
    return readManifest(folder, files);
  } catch {
    return null;
  }
}
