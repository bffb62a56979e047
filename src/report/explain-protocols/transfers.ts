// Pairs each message with its receipts. On a TCP connection, each write is a message.

import type { RunResult } from '../../scenario/index.ts';
import { Kind, Segment, type Message, type SocketAct } from '../../sim/index.ts';
import { addToGroup, countLeading, getOrCreate } from '../../util/index.ts';
import type { Causes } from '../trace/causes.ts';
import { findLateUs, listTransits, type Action } from './actions.ts';
import type { CodeAct } from './causal-past.ts';

/** The messages of one type on one directed link. All TCP data has the type {@link TCP}. */
interface Channel {
  readonly from: number;
  readonly to: number;
  readonly type: string;
}

export const TCP = 'tcp';

export interface Transfer {
  readonly channel: Channel;
  /** The number of earlier messages on the channel. */
  readonly ordinal: number;
  /** The row of the send, or the latest row at the time of the write. */
  readonly row: number;
  readonly sentUs: number;
  readonly send: Action;
  readonly receipts: Action[];
  readonly drops: Action[];
  readonly write?: CodeAct<SocketAct>;
}

export interface Transfers {
  /** In the order in which they were sent. */
  readonly all: readonly Transfer[];
  /** By the row of a send, and by the act of a write. */
  readonly bySend: ReadonlyMap<number | SocketAct, Transfer>;
  /** The writes of which a read got at least a part. */
  readonly byRead: ReadonlyMap<SocketAct, readonly Transfer[]>;
  /** A message is late if it takes longer than this. */
  readonly lateUs: number;
}

/**
 * Also makes the write that a process reads the cause of its action. `lastRow` is that of
 * `listActions`.
 */
export function listTransfers(
  { trace }: RunResult,
  actions: readonly Action[],
  causes: Causes,
  lastRow: number,
): Transfers {
  const all: Transfer[] = [];
  const bySend = new Map<number | SocketAct, Transfer>();
  const byRead = new Map<SocketAct, Transfer[]>();
  const channels = new Map<string, { readonly channel: Channel; count: number }>();
  const streams = new Map<string, Transfer[]>();
  const add = (
    channel: Channel,
    row: number,
    send: Action,
    write?: Transfer['write'],
  ): Transfer => {
    const key = `${channel.from} ${channel.to} ${channel.type}`;
    const known = getOrCreate(channels, key, () => ({ channel, count: 0 }));
    const transfer = {
      channel: known.channel,
      ordinal: known.count++,
      row,
      sentUs: trace.row(row).timeUs,
      send,
      receipts: [],
      drops: [],
      ...(write && { write }),
    };
    all.push(transfer);
    bySend.set(write?.act ?? row, transfer);
    return transfer;
  };
  const findWrites = (stream: string, offset: number, length: number): Transfer[] => {
    const writes = streams.get(stream) ?? [];
    const countBefore = (end: number): number =>
      countLeading(writes, ({ write }) => write!.act.offset < end);
    return writes.slice(Math.max(0, countBefore(offset + 1) - 1), countBefore(offset + length));
  };
  for (const action of actions) {
    const { kind, payload } = action.trigger;
    if (payload instanceof Segment) {
      const { connection, fromClient, sequence, length } = payload;
      if (kind === Kind.DROP && length > 0)
        for (const { drops } of findWrites(`${connection} ${fromClient}`, sequence, length))
          drops.push(action);
    } else if (kind === Kind.DELIVER || kind === Kind.DROP)
      bySend
        .get(causes.findSend(action.row))
        ?.[kind === Kind.DROP ? 'drops' : 'receipts'].push(action);
    for (const { kind: effect, node, peer, index, payload: message } of action.effects)
      if (effect === Kind.SEND)
        add({ from: node, to: peer, type: (message as Message).type }, index, action);
    for (const { act, ...place } of action.code) {
      if (act.kind === 'write') {
        const channel = { from: place.node, to: act.peer, type: TCP };
        const transfer = add(channel, place.row, action, { ...place, act });
        addToGroup(streams, `${act.connection} ${act.isClient}`, transfer);
      } else if (act.kind === 'read') {
        const read = findWrites(
          `${act.connection} ${!act.isClient}`,
          act.offset,
          act.bytes!.length,
        );
        byRead.set(act, read);
        for (const { receipts } of read) receipts.push(action);
        action.cause = read.at(-1)?.send ?? action.cause;
      }
    }
  }
  const transitsUs = all.flatMap(({ sentUs, receipts: [first] }) =>
    first === undefined ? [] : first.trigger.timeUs - sentUs,
  );
  // The usual time in transit is that of the whole run.
  const later = new Set<number>();
  for (const { send, transitUs } of lastRow < trace.rows - 1 ? listTransits(trace, causes) : []) {
    if (send <= lastRow || later.has(send)) continue;
    later.add(send);
    transitsUs.push(transitUs);
  }
  return { all, bySend, byRead, lateUs: findLateUs(transitsUs) };
}
