import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import type { Judge } from '../../../kit/judge.ts';
import { type RecordName, ShadowLog } from '../../../kit/shadow-log.ts';
import type { PaxosRecord } from '../acceptor.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosView } from '../observer.ts';
import type { Proposal } from '../value.ts';

/**
 * Checks that acceptors persist their promises and acceptances before sending them, and honor them.
 */
export class Promises {
  readonly #judge: Judge;
  readonly #accepted: (acceptor: NodeId, proposal: Proposal) => void;
  readonly #logs: (ShadowLog<PaxosRecord> | undefined)[] = [];
  /** Highest ballot for which each server has sent a promise. */
  readonly #told: number[] = [];

  /** `accepted` is called for each acceptance once it is durable. */
  constructor(judge: Judge, accepted: (acceptor: NodeId, proposal: Proposal) => void) {
    this.#judge = judge;
    this.#accepted = accepted;
  }

  logOf(node: NodeId): ShadowLog<PaxosRecord> {
    return (this.#logs[node] ??= new ShadowLog<PaxosRecord>(nameOfRecord, {
      onDurable: (record) => {
        if (record.kind === 'accepted') this.#accepted(node, record);
      },
    }));
  }

  sending({ id }: PaxosView, message: PaxosMessage): void {
    if (message.type === 'Promise') {
      this.#keeps(id, message.ballot, true);
      this.#told[id] = message.ballot;
      this.#isDurable(id, 'promised', message.ballot, null);
    } else if (message.type === 'Accepted') {
      this.#keeps(id, message.ballot, false);
      for (const slot of message.slots) this.#isDurable(id, 'accepted', message.ballot, slot);
    }
  }

  #keeps(id: NodeId, ballot: number, promises: boolean): void {
    const told = this.#told[id] ?? 0;
    if (promises ? ballot > told : ballot >= told) return;
    this.#judge.violated(
      'promise-kept',
      [id],
      fact`${this.#judge.name(id)} ${promises ? 'promised' : 'accepted a proposal in'} ballot ${ballot} after it had promised ballot ${told}.`,
      [
        fact`the proposer of ballot ${told} relies on no lower ballot being accepted after that promise`,
      ],
    );
  }

  #isDurable(id: NodeId, kind: 'promised' | 'accepted', ballot: number, slot: number | null): void {
    if (this.logOf(id).isDurable(ballot, slot ?? kind)) return;
    const what = slot === null ? '' : `slot ${slot} in `;
    this.#judge.violated(
      'durable-before-talk',
      [id],
      fact`${this.#judge.name(id)} reported that it ${kind} ${what}ballot ${ballot} before syncing that to disk.`,
      [fact`a power loss would now undo a response that other servers rely on`],
    );
  }
}

/** Identifies an acceptance by ballot and slot, and a promise by ballot. */
function nameOfRecord(record: PaxosRecord): RecordName {
  if (record.kind === 'learned') return [record.kind, record.slot];
  return [record.ballot, record.kind === 'accepted' ? record.slot : record.kind];
}
