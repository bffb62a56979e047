// Words what a node wrote to its files, and what a power loss took from them.

import type { FileAct } from '../../sim/index.ts';
import { fact, type Fact } from '../../util/index.ts';
import { shorten } from './format-data.ts';

type FileLoss = Extract<FileAct, { kind: 'loss' }>;

const MAX_CONTENT_LENGTH = 72;
const MAX_LOSSES = 2;

/** Returns null for binary data. */
function decodeText(bytes: Uint8Array | undefined): string | null {
  const text = new TextDecoder().decode(bytes);
  return /[^\P{Cc}\s]|\uFFFD/u.test(text) ? null : text.trim();
}

/** Returns the bytes that a file had before a power loss, from the first one that it lost. */
function getLostBytes({ before, after }: FileLoss): Uint8Array | undefined {
  return isCutOff(before, after) ? before!.subarray(after!.length) : before;
}

function isCutOff(before: Uint8Array | undefined, after: Uint8Array | undefined): boolean {
  return before !== undefined && after?.every((byte, at) => byte === before[at]) === true;
}

/** Quotes take room, and JSON within JSON has many. */
function formatContents(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text === null || text === '') return `${bytes.length} bytes`;
  return `\`${shorten(text.replaceAll(/\\*"/g, ''), MAX_CONTENT_LENGTH)}\``;
}

/** The brief form of a change starts with its system call, such as `rename a -> b`. */
export function describeFileChange({
  file,
  brief,
  bytes,
}: Extract<FileAct, { kind: 'change' }>): Fact {
  return bytes === undefined ? fact`${brief}` : fact`writes ${formatContents(bytes)} to ${file}`;
}

export function describeLosses(files: readonly FileAct[]): Fact[] {
  return files
    .filter((act) => act.kind === 'loss')
    .toSorted((a, b) => Number(a.before === undefined) - Number(b.before === undefined))
    .slice(0, MAX_LOSSES)
    .flatMap(describeLoss);
}

function describeLoss(loss: FileLoss): Fact[] {
  const { file, before, after } = loss;
  if (after === undefined)
    return [fact`the file ${file} is gone, because a change to its directory was not synced`];
  if (before === undefined) return [fact`the file ${file} is back`];
  if (isCutOff(before, after))
    return [fact`${file} loses ${formatContents(getLostBytes(loss)!)}, which was not synced`];
  const dataBytes = after.findLastIndex((byte) => byte !== 0) + 1;
  if (dataBytes < after.length && isCutOff(before, after.subarray(0, dataBytes)))
    return [fact`${file} ends with zeros in place of data that was not synced`];
  const [old, now] = skipCommonLines(before, after).map((bytes) => formatContents(bytes));
  return old === now
    ? [fact`${file} loses an overwrite, which was not synced`]
    : [fact`${file} has ${now!} instead of ${old!}`];
}

function skipCommonLines(before: Uint8Array, after: Uint8Array): Uint8Array[] {
  const differs = before.findIndex((byte, at) => byte !== after[at]);
  const start = before.subarray(0, Math.max(0, differs)).lastIndexOf(0x0a) + 1;
  return [before.subarray(start), after.subarray(start)];
}
