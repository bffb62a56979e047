// Finds a message that left a node before one of its writes was durable.

import type { RunResult } from '../../scenario/index.ts';
import { Kind, type DiskChange, type FileAct } from '../../sim/index.ts';
import { fact, type Fact } from '../../util/index.ts';
import { formatSeconds } from '../text/format.ts';
import { formatOrigin } from '../text/source-lines.ts';
import { findWorkStart, hasEffect, type Action } from './actions.ts';
import type { CodeAct } from './causal-past.ts';
import type { Reruns } from './omissions.ts';
import type { TransferText } from './transfer-text.ts';
import type { Transfer } from './transfers.ts';

export interface UnfinishedWrite {
  readonly action: Action;
  readonly write: CodeAct<Extract<FileAct, { kind: 'change' | 'call' }>>;
  readonly crash: Action;
}

export interface EarlySend extends UnfinishedWrite {
  readonly transfer: Transfer;
}

/** The asynchronous calls that change a file, or with which `writeFile` and `appendFile` begin. */
const WRITING_CALL = /^(?:write|open|rename|unlink|ftruncate|copyFile)/;
const NAMING: readonly DiskChange[] = ['create', 'rename', 'remove'];

/**
 * Lists the writes that the crashes have undone, and the calls that they have cut off. A lost write
 * counts only if the run passes when the power loss keeps it.
 */
export function listUnfinishedWrites(
  actions: readonly Action[],
  crashes: readonly Action[],
  reruns: Reruns,
): UnfinishedWrite[] {
  const isHarmful = new Map<number, boolean>();
  return crashes.flatMap((crash) => {
    const { node } = crash.trigger;
    const own = actions.filter(({ trigger, row }) => trigger.node === node && row <= crash.row);
    const startRow = own.findLast(({ trigger }) => trigger.kind === Kind.START)?.row ?? 0;
    const writes = own.flatMap((action) =>
      action.code.flatMap(({ act, ...place }) =>
        act.kind === 'change' || act.kind === 'call'
          ? [{ action, crash, write: { ...place, act } }]
          : [],
      ),
    );
    const cutOff = writes.filter(
      ({ write: { act, row } }) =>
        act.kind === 'call' && !act.hasRun && row >= startRow && WRITING_CALL.test(act.name),
    );
    const lost = listLost(writes, crash);
    if (lost.length > 0 && !isHarmful.has(node))
      isHarmful.set(node, reruns.test({ kind: 'loss', node })?.effect === 'passes');
    return [...(isHarmful.get(node) === true ? lost : []), ...cutOff];
  });
}

function listLost(writes: readonly UnfinishedWrite[], crash: Action): UnfinishedWrite[] {
  const changes = writes.filter(({ write }) => write.act.kind === 'change');
  const losses = crash.code.flatMap(({ act }) => (act.kind === 'loss' ? [act] : []));
  // A protocol's disk syncs all files together, so its latest write is among the unsynced ones.
  if (losses.length === 0)
    return hasEffect(crash, ({ kind, a }) => kind === Kind.POWER_LOSS && a > 0) && !hasFiles(writes)
      ? changes.slice(-1)
      : [];
  return losses.flatMap(({ file, before, after }) => {
    const ofFile = changes.filter(({ write: { act } }) => 'file' in act && act.file === file);
    const missing = ofFile.filter(
      ({ write: { act } }) =>
        act.kind === 'change' && contains(before, act.bytes) && !contains(after, act.bytes),
    );
    // A name is durable only once its directory is synced, even if the data is.
    const naming = ofFile.findLast(
      ({ write: { act } }) => 'change' in act && NAMING.includes(act.change),
    );
    const isUnnamed = (after === undefined) !== (before === undefined);
    return isUnnamed || missing.length === 0 ? (naming ?? []) : missing;
  });
}

function hasFiles(writes: readonly UnfinishedWrite[]): boolean {
  return writes.some(({ write: { act } }) => 'bytes' in act && act.bytes !== undefined);
}

function contains(contents: Uint8Array | undefined, part: Uint8Array | undefined): boolean {
  return contents !== undefined && part !== undefined && Buffer.from(contents).includes(part);
}

/**
 * Returns the first of the messages that the node sent in the same piece of work as an unfinished
 * write, or else after one.
 */
export function findEarlySend(
  writes: readonly UnfinishedWrite[],
  transfers: readonly Transfer[],
): EarlySend | undefined {
  const pairs = writes.flatMap((one) =>
    transfers
      .filter(({ channel, row }) => channel.from === one.write.node && row <= one.crash.end.index)
      .map((transfer) => ({ ...one, transfer })),
  );
  return (
    pairs.find(({ action, transfer }) => findWorkStart(action) === findWorkStart(transfer.send)) ??
    pairs.find(({ write, transfer }) => write.row < transfer.row)
  );
}

export function describeEarlySend(
  { write, crash, transfer }: EarlySend,
  text: TransferText,
  isRequired: boolean,
  { world: { simulation } }: RunResult,
): Fact {
  const withLines = (words: Fact, lines: readonly string[] = []): Fact =>
    lines.length === 0 ? words : fact`${words} (${formatOrigin(lines)})`;
  const { channel, send, row, sentUs } = transfer;
  const [from, to] = [simulation.nameOf(channel.from), simulation.nameOf(channel.to)];
  const own = transfer.write ?? send.code.find((one) => one.row === row && one.act.kind === 'send');
  const message = text.format(transfer, 'whole')!;
  const sent = withLines(fact`${from} sent ${message} to ${to}`, own && text.listLines(own));
  const [sentAt, crashAt] = [formatSeconds(sentUs), formatSeconds(crash.end.timeUs)];
  const { act, lines } = write;
  const finding =
    act.kind === 'call'
      ? fact`At ${sentAt}, ${sent} before ${withLines(fact`a call that writes a file`, lines)} had run. ${from} went down at ${crashAt}, and the call never ran.`
      : fact`At ${sentAt}, ${sent} before ${withLines(fact`its change to ${act.file}`, lines)} was durable. The power loss at ${crashAt} undid that change, and no check fails if ${from} loses no data.`;
  return isRequired ? fact`${finding} No check fails without that message.` : finding;
}
