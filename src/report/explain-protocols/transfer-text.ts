// Words a message, or the bytes of a write to a socket.

import type { RunResult } from '../../scenario/index.ts';
import type { Call } from '../../sim/index.ts';
import { describeRequest } from '../text/request-text.ts';
import type { Action } from './actions.ts';
import type { CodeAct } from './causal-past.ts';
import { getValueFormat } from './describe-action.ts';
import { formatMessage, formatValue, shorten, type Detail } from './format-data.ts';
import type { Transfer, Transfers } from './transfers.ts';

const SOCKET_LENGTHS: Readonly<Record<Detail, number>> = {
  type: 40,
  whole: 60,
  brief: 60,
  full: 130,
};

export class TransferText {
  readonly #result: RunResult;
  readonly #bySender: ReadonlyMap<Action, readonly Transfer[]>;
  /** The calls of each connection whose protocol is known. */
  readonly #calls: ReadonlyMap<number, readonly Call[]>;

  constructor(result: RunResult, { all }: Transfers) {
    const { calls = [] } = result.world.simulation.callLog ?? {};
    this.#result = result;
    this.#bySender = Map.groupBy(all, ({ send }) => send);
    this.#calls = Map.groupBy(
      calls.filter(({ kind, protocol }) => kind !== 'connect' && protocol !== 'unknown'),
      ({ connection }) => connection,
    );
  }

  listSentBy(action: Action): readonly Transfer[] {
    return this.#bySender.get(action) ?? [];
  }

  isDecoded({ write }: Transfer): boolean {
    return write !== undefined && this.#calls.has(write.act.connection);
  }

  /**
   * A socket queues the writes before it has connected, and then has only the line of the connect.
   * That line stands for a request of a known protocol, such as HTTP, but for no other write.
   */
  listLines({ act, lines, isIndirect }: CodeAct): readonly string[] {
    const isKnown = 'connection' in act && this.#calls.has(act.connection);
    return isIndirect === true && !isKnown ? [] : lines;
  }

  /** Returns null for routine traffic, such as a login, and for a write that another one completes. */
  format(transfer: Transfer, detail: Detail): string | null {
    const { write, row } = transfer;
    if (write === undefined)
      return formatMessage(this.#result.trace.row(row), detail, getValueFormat(this.#result));
    const maxLength = SOCKET_LENGTHS[detail];
    if (!this.isDecoded(transfer)) return formatValue(decodeBytes(write.act.bytes!), { maxLength });
    const texts = this.#listCallTexts(transfer);
    return texts.length === 0 ? null : shorten(texts.join(', '), maxLength);
  }

  /** The last write of an action to a connection stands for all the calls that it sends there. */
  #listCallTexts(transfer: Transfer): string[] {
    const { send, channel, write } = transfer;
    const { connection, offset, isClient } = write!.act;
    const last = this.listSentBy(send).findLast((one) => one.write?.act.connection === connection);
    if (last !== transfer) return [];
    // A fault may hold a write back, or it may wait for the handshake.
    const own = this.listSentBy(send).filter((one) => one.write?.act.connection === connection);
    const [startOffset, endOffset] = [own[0]!.write!.act.offset, offset + write!.act.bytes!.length];
    const isWithin = (end: number | undefined): boolean =>
      end !== undefined && end > startOffset && end <= endOffset;
    return this.#calls
      .get(connection)!
      .filter(({ routine }) => routine === null)
      .flatMap((call) => {
        const isSender = (call.kind !== 'push') === isClient && call.from === channel.from;
        if (isSender) return isWithin(call.endOffset) ? (call.brief ?? describeRequest(call)) : [];
        return isWithin(call.responseEndOffset) ? `the reply ${call.response!.text}` : [];
      });
  }
}

function decodeBytes(bytes: Uint8Array): unknown {
  const text = new TextDecoder().decode(bytes).trim();
  try {
    // A length or another header often precedes the JSON.
    return JSON.parse(text.slice(Math.max(0, text.search(/[[{]/))));
  } catch {
    return /[^\P{Cc}\s]|\uFFFD/u.test(text) ? `${bytes.length} bytes` : `\`${text}\``;
  }
}
