// Decides whether a path may be written. The writer asks before each write, and a command also asks
// before its work starts.

import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  readSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';

import { isInside } from '../text/paths.ts';
import { decodeLeniently } from '../text/decode-text.ts';
import { describeFileError, isSystemError } from './file-error.ts';
import { OutputError, type OutputKind } from './output-kind.ts';
import { findStandardStream, isSameFile, isStream, resolveTarget } from './output-target.ts';
import { createTemporaryName } from './replace-file.ts';
import { hasIntactSeal } from './seal.ts';

export interface Output {
  readonly path: string;
  readonly kind: OutputKind;
}

const MAX_START_BYTES = 1 << 20;

const inputs = new Set<string>();

/** Protects files that the current command reads. */
export function addInputs(paths: readonly string[]): void {
  for (const path of paths) inputs.add(path);
}

export function forgetInputs(): void {
  inputs.clear();
}

export function isInput(path: string): boolean {
  return existsSync(path) && [...inputs].some((input) => isSameFile(input, path));
}

/**
 * Checks all the outputs of a command. It changes no file.
 * @throws OutputError
 */
export function checkOutputs(outputs: readonly Output[]): void {
  for (const { path, kind } of outputs) checkOutput(path, kind);
  const files = outputs.filter(({ path }) => !isStream(path));
  for (const output of files) {
    const { path, kind } = output;
    const other = files.find((one) => one !== output && overlaps(one.path, path));
    if (other !== undefined)
      refuse(path, kind, `${other.kind.flag ?? 'another output'} also writes ${other.path}`);
    if (isSameFile(path, 1) || isSameFile(path, 2))
      refuse(path, kind, "the command's own output is redirected to it");
  }
}

function overlaps(one: string, other: string): boolean {
  const [a, b] = [resolveTarget(one), resolveTarget(other)];
  return a === b || isInside(a, b) || isSameFile(a, b);
}

/** @throws OutputError if the path is an input, holds something else, or cannot be written. */
export function checkOutput(path: string, kind: OutputKind): void {
  if (findStandardStream(path) !== null) return;
  if (path === '') refuse('""', kind, 'the path is empty');
  if (/^--?[a-z]/i.test(path))
    refuse(
      path,
      kind,
      `it looks like an option, so the file name may be missing (or write ./${path})`,
    );
  refuseOnError(path, kind, () => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isDirectory() === true || path.endsWith('/') || path.endsWith(sep))
      refuse(path, kind, 'it is a folder, not a file');
    if (isStream(path)) {
      accessSync(path, constants.W_OK);
      return;
    }
    // The target may exist although the path does not, as in `missing/../file`.
    const target = resolveTarget(path);
    if (isInput(target)) refuse(path, kind, 'it is an input of this command');
    if (existsSync(target)) {
      if (!isReplaceable(target, kind)) refuse(path, kind, `it exists, and is not ${kind.name}`);
      accessSync(target, constants.W_OK);
    }
    probeFolder(dirname(target));
  });
}

/** @throws OutputError if no file can be created in the folder, which need not exist yet. */
export function checkOutputFolder(folder: string, kind: OutputKind): void {
  refuseOnError(folder, kind, () => {
    probeFolder(resolveTarget(folder));
  });
}

function isReplaceable(path: string, { start, isSealed = false }: OutputKind): boolean {
  if (!statSync(path).isFile()) return false;
  const text = readStart(path);
  return text === '' || (start.test(text) && (!isSealed || hasIntactSeal(text)));
}

function readStart(path: string): string {
  const descriptor = openSync(path, 'r');
  try {
    const bytes = Buffer.allocUnsafe(MAX_START_BYTES);
    const start = bytes.subarray(0, readSync(descriptor, bytes));
    // An editor or Git may have converted the encoding and the line ends.
    return decodeLeniently(start).replaceAll('\r\n', '\n');
  } finally {
    closeSync(descriptor);
  }
}

/** Creates a file and removes it, because `access` is wrong for root and on some file systems. */
function probeFolder(folder: string): void {
  if (!existsSync(folder) && dirname(folder) !== folder) {
    probeFolder(dirname(folder));
    return;
  }
  const probe = join(folder, createTemporaryName());
  closeSync(openSync(probe, 'wx'));
  rmSync(probe);
}

function refuseOnError(path: string, kind: OutputKind, check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    const isVirtual = error.code === 'ENOENT';
    refuse(
      path,
      kind,
      isVirtual ? 'its folder accepts no new files' : describeFileError('', error),
    );
  }
}

function refuse(path: string, kind: OutputKind, cause: string): never {
  const { flag, fix: ownFix = 'Choose another path' } = kind;
  const fix = flag === undefined ? ownFix : `Pass another path to ${flag}`;
  throw new OutputError(path, `${cause}. ${fix}`, true);
}
