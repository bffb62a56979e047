// Overview: The one writer of files. It checks the path (`check-output.ts`), masks secrets, and
// replaces the file atomically. The linter rejects other writes, except for locks and scratch files.

import { closeSync, openSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

import { maskSecrets } from '../secrets/mask-secrets.ts';
import { checkOutput } from './check-output.ts';
import { adviseOnWriteError, describeFileError, isSystemError } from './file-error.ts';
import { makeFolder } from './make-folder.ts';
import { addMemoryFiles, isNoFiles } from './no-files.ts';
import { OutputError, OWN_FILE, type OutputKind } from './output-kind.ts';
import { findStandardStream, isStream, resolveTarget } from './output-target.ts';
import { replaceFile, writeAll } from './replace-file.ts';

const MAX_BUFFERED = 1 << 16;

export interface WriteOptions {
  /** False for text whose data is masked already, or that must keep its values. */
  readonly mask?: boolean;
}

/**
 * Writes a file and its folders, and returns its size in bytes.
 * @throws OutputError, or the error from `content`. The earlier file is then unchanged.
 */
export function writeOutput(
  path: string,
  kind: OutputKind,
  content: string | Iterable<string>,
  { mask = true }: WriteOptions = {},
): number {
  let sizeBytes = 0;
  function* encode(): Generator<Buffer> {
    for (const text of typeof content === 'string' ? [content] : joinChunks(content)) {
      const bytes = Buffer.from(mask ? maskSecrets(text) : text);
      sizeBytes += bytes.length;
      yield bytes;
    }
  }
  if (kind !== OWN_FILE) checkOutput(path, kind);
  explainErrors(path, kind, () => {
    if (kind !== OWN_FILE) writeTarget(path, encode());
    else if (isNoFiles()) addMemoryFiles([[path, Buffer.concat([...encode()]).toString()]]);
    else replaceFile(path, encode());
  });
  return sizeBytes;
}

function* joinChunks(chunks: Iterable<string>): Generator<string> {
  let text = '';
  for (const chunk of chunks) {
    text += chunk;
    if (text.length <= MAX_BUFFERED) continue;
    yield text;
    text = '';
  }
  yield text;
}

/** A symbolic link and the file's mode are kept. */
function writeTarget(path: string, chunks: Iterable<Uint8Array>): void {
  if (!isStream(path)) {
    const target = resolveTarget(path);
    const mode = statSync(target, { throwIfNoEntry: false })?.mode;
    replaceFile(target, chunks, mode === undefined ? undefined : mode & 0o777);
    return;
  }
  const descriptor = openForAppending(path);
  try {
    for (const chunk of chunks) writeAll(descriptor, chunk);
  } finally {
    closeUnlessStandard(descriptor);
  }
}

/**
 * Stores an entry of a cache, which only its user can read. Returns false if it was not stored.
 * That is no error, because the caller can repeat the work.
 */
export function writeCacheFile(path: string, encode: () => Uint8Array): boolean {
  if (isNoFiles()) return false;
  try {
    replaceFile(path, [encode()], 0o600);
    return true;
  } catch {
    return false;
  }
}

/** An output that grows. It stays open, because the reader of a pipe ends when it is closed. */
export class OutputLog {
  readonly #path: string;
  readonly #kind: OutputKind;
  #descriptor: number | null = null;

  /**
   * Changes no file yet.
   * @throws OutputError, like every method.
   */
  constructor(path: string, kind: OutputKind) {
    checkOutput(path, kind);
    this.#path = path;
    this.#kind = kind;
  }

  /** Starts the file again. A stream only receives the text. */
  replace(text: string): void {
    if (isStream(this.#path)) {
      this.append(text);
      return;
    }
    this.close();
    explainErrors(this.#path, this.#kind, () => {
      writeTarget(this.#path, [Buffer.from(maskSecrets(text))]);
    });
  }

  append(text: string): void {
    explainErrors(this.#path, this.#kind, () => {
      this.#descriptor ??= openForAppending(this.#path);
      writeAll(this.#descriptor, Buffer.from(maskSecrets(text)));
    });
  }

  close(): void {
    if (this.#descriptor !== null) closeUnlessStandard(this.#descriptor);
    this.#descriptor = null;
  }
}

/** If stdout is a file, a second descriptor would overwrite what the command prints. */
function openForAppending(path: string): number {
  if (isStream(path)) return findStandardStream(path) ?? openSync(path, 'a');
  const target = resolveTarget(path);
  makeFolder(dirname(target));
  return openSync(target, 'a');
}

function closeUnlessStandard(descriptor: number): void {
  if (descriptor > 2) closeSync(descriptor);
}

function explainErrors(path: string, kind: OutputKind, write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    const fix = adviseOnWriteError(error, kind === OWN_FILE ? 'working directory' : 'path');
    throw new OutputError(path, `${describeFileError(path, error)}. ${fix}`, false, error);
  }
}
