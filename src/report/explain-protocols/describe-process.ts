// Words the action of an adapter's process. Its state is hidden, so the words follow its calls, in
// their order.

import { formatMarkWords, type RunResult } from '../../scenario/index.ts';
import { Kind, type SocketAct } from '../../sim/index.ts';
import { fact, type Fact, type FactOrText } from '../../util/index.ts';
import { formatSeconds } from '../text/format.ts';
import { hasEffect, isRuntimeDetail, type Action } from './actions.ts';
import type { CodeAct } from './causal-past.ts';
import { describeEffect, describeTrigger, shortenValues } from './describe-action.ts';
import { describeFileChange, describeLosses } from './file-contents.ts';
import type { Detail } from './format-data.ts';
import type { TransferText } from './transfer-text.ts';
import type { Transfer, Transfers } from './transfers.ts';

/** A batch, such as applied commands, shows only its first and last items. */
const MAX_ALIKE = 3;

/** The words for one call, and the user's lines that made it. */
export interface Part {
  readonly words: FactOrText;
  readonly lines?: readonly string[];
}

interface OrderedPart extends Part {
  readonly row: number;
  /** Set if the part may be left out of a batch of its kind. */
  readonly batch?: string;
}

export class ProcessText {
  readonly #result: RunResult;
  readonly #transfers: Transfers;
  readonly #text: TransferText;
  readonly #shown: ReadonlySet<Action>;
  readonly #quoted: readonly string[];

  /** @param quoted The values that the violation mentions. */
  constructor(
    result: RunResult,
    transfers: Transfers,
    text: TransferText,
    shown: ReadonlySet<Action>,
    quoted: readonly string[],
  ) {
    this.#result = result;
    this.#transfers = transfers;
    this.#text = text;
    this.#shown = shown;
    this.#quoted = quoted;
  }

  describe(action: Action): Part[] {
    const result = this.#result;
    const { trigger, marks, effects, code } = action;
    const { markTexts = {} } = result.scenario.subject;
    const losses = describeLosses(code.flatMap(({ act }) => (act.kind === 'loss' ? act : [])));
    const rows = effects.filter(
      ({ kind }) => kind !== Kind.POWER_LOSS && (kind !== Kind.CRASH || losses.length === 0),
    );
    const parts: OrderedPart[] = [
      ...marks.map(({ row, name, detail }) => ({
        row,
        words: formatMarkWords(name, detail, {}, markTexts),
      })),
      ...rows.flatMap((effect) =>
        describeEffect(effect, result).map((words) => ({
          row: effect.index,
          words,
          ...(effect.kind === Kind.PRINT && { batch: 'print' }),
        })),
      ),
      ...code.flatMap((one, index) =>
        this.#describeAct(one, action, index).map((part) => ({
          ...part,
          row: one.row,
          lines: this.#text.listLines(one),
        })),
      ),
    ];
    const detail = isOfOperation(action) ? 'type' : 'full';
    const inputs = isRuntimeDetail(trigger, result) ? [] : describeTrigger(action, result, detail);
    // The end of a connection matters only if the process reacts to it.
    if (parts.length === 1 && code.some(({ act }) => act.kind === 'end')) return [];
    return [
      ...inputs.map((words) => ({ words })),
      ...thinBatches(parts.sort((a, b) => a.row - b.row)),
      ...(losses.length > 0 ? [fact`loses power`, ...losses] : []).map((words) => ({ words })),
    ];
  }

  #describeAct({ act }: CodeAct, action: Action, index: number): Omit<OrderedPart, 'row'>[] {
    switch (act.kind) {
      case 'told': {
        const isQuoted = this.#quoted.some((value) => act.text.parameters.includes(value));
        return [{ words: shortenValues(act.text), ...(!isQuoted && { batch: act.text.template }) }];
      }
      case 'change': {
        const next = action.code[index + 1]?.act;
        const isImplied = act.change === 'create' && next?.kind === 'change' && next.bytes;
        if (isImplied && next.file === act.file) return [];
        const change = describeFileChange(act);
        const words = next?.kind === 'open-sync' ? fact`starts to ${change}` : change;
        return [{ words, batch: `${act.change} ${act.file}` }];
      }
      case 'send':
      case 'write':
        return this.#describeSend(action.code, index);
      case 'read':
        return this.#describeRead(act, action).map((words) => ({ words }));
      case 'close':
        if (action.code.some(({ act: other }) => carriesData(other, act.connection))) return [];
        return [{ words: fact`closes its connection with ${this.#nameOf(act.peer)}` }];
      case 'end':
        return [{ words: fact`sees that ${this.#nameOf(act.peer)} has closed their connection` }];
      case 'failure':
        return [
          { words: fact`gets ${act.code!} on its connection with ${this.#nameOf(act.peer)}` },
        ];
      case 'call':
      case 'open-sync':
      case 'failed-sync':
      case 'loss':
        return [];
    }
  }

  #transferOf({ act, row }: CodeAct): Transfer | undefined {
    if (act.kind === 'send') return this.#transfers.bySend.get(row);
    return act.kind === 'write' ? this.#transfers.bySend.get(act) : undefined;
  }

  /** A broadcast is shown once, at its first message. Any other call ends it, to keep the order. */
  #describeSend(code: readonly CodeAct[], index: number): Omit<OrderedPart, 'row'>[] {
    const transfer = this.#transferOf(code[index]!)!;
    const isShown = ({ receipts }: Transfer): boolean =>
      receipts.some((receipt) => this.#shown.has(receipt));
    const whole = this.#text.format(transfer, 'full');
    if (whole === null) return [];
    const isCopy = (at: number): boolean => {
      const other = code[at] && this.#transferOf(code[at]);
      return other !== undefined && this.#text.format(other, 'full') === whole;
    };
    if (isCopy(index - 1)) return [];
    let end = index + 1;
    while (isCopy(end)) end++;
    const copies = code.slice(index, end).map((one) => this.#transferOf(one)!);
    // The step of its receipt has the fields.
    const isTold = transfer.write === undefined && isOfOperation(transfer.send);
    const detail: Detail = isTold ? 'type' : copies.some(isShown) ? 'whole' : 'full';
    const receivers = Map.groupBy(copies, ({ channel }) => this.#nameOf(channel.to));
    const names = [...receivers].map(([name, { length }]) =>
      length === 1 ? name : `${name} (${length} times)`,
    );
    const sends = fact`sends ${this.#text.format(transfer, detail) ?? whole} to ${names}`;
    const isUnread =
      transfer.write !== undefined && copies.every((one) => one.receipts.length === 0);
    const words = isUnread ? fact`${sends}, which does not receive it` : sends;
    return [{ words, ...(!copies.some(isShown) && { batch: 'send' }) }];
  }

  /** A read may hold several writes, or parts of them. */
  #describeRead(read: SocketAct, { trigger }: Action): Fact[] {
    const writes = this.#transfers.byRead.get(read)!;
    const pieces = writes.flatMap((transfer) => {
      const message = this.#text.format(transfer, 'full');
      if (message === null) return [];
      const { offset, bytes } = transfer.write!.act;
      const from = Math.max(0, read.offset - offset);
      const to = Math.min(bytes!.length, read.offset + read.bytes!.length - offset);
      const words =
        to - from === bytes!.length || this.#text.isDecoded(transfer)
          ? fact`${message}`
          : fact`bytes ${from + 1} to ${to} of the ${bytes!.length} of ${message}`;
      const isLate = trigger.timeUs - transfer.sentUs > this.#transfers.lateUs;
      return isLate ? fact`${words} late (sent at ${formatSeconds(transfer.sentUs)})` : words;
    });
    const sender = this.#nameOf(read.peer);
    if (pieces.length === 0) return [];
    return pieces.length === 1
      ? [fact`receives ${pieces} from ${sender}`]
      : [fact`receives ${thin(pieces, fact`${'...'}`)} from ${sender} in one read`];
  }

  #nameOf(node: number): string {
    return this.#result.world.simulation.nameOf(node);
  }
}

/** An invocation or a result repeats the fields of the suite's own messages. */
function isOfOperation(action: Action): boolean {
  return (
    action.code.every(({ lines }) => lines.length === 0) &&
    hasEffect(action, ({ kind }) => kind === Kind.INVOKE || kind === Kind.COMPLETE)
  );
}

function carriesData(act: CodeAct['act'], connection: number): boolean {
  return (act.kind === 'read' || act.kind === 'write') && act.connection === connection;
}

function thin<Item>(items: readonly Item[], gap: Item): readonly Item[] {
  return items.length <= MAX_ALIKE ? items : [items[0]!, gap, ...items.slice(2 - MAX_ALIKE)];
}

function thinBatches(parts: readonly OrderedPart[]): Part[] {
  const batches = Map.groupBy(parts, (part) => part.batch ?? part);
  return parts.flatMap((part): Part[] => {
    const batch = batches.get(part.batch ?? part)!;
    if (thin(batch, batch[0]!).includes(part)) return [part];
    return part === batch[1] ? [{ words: '...' }] : [];
  });
}
