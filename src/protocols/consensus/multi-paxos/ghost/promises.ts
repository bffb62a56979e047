import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import type { Judge } from '../../../kit/judge.ts';
import { type RecordName, ShadowLog } from '../../../kit/shadow-log.ts';
import type { PaxosRecord } from '../acceptor.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosView } from '../observer.ts';
import type { Proposal } from '../value.ts';

/** What acceptors say: it is on their disks, and they keep to it. */
export class Promises {
  readonly #judge: Judge;
  readonly #accepted: (acceptor: NodeId, proposal: Proposal) => void;
  readonly #logs: (ShadowLog<PaxosRecord> | undefined)[] = [];
  /** By server: the highest ballot that it told anybody to have promised. */
  readonly #told: number[] = [];

  /** `accepted`: told of every acceptance that is durable. */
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
      fact`${this.#judge.name(id)} ${promises ? 'promises' : 'accepts in'} ballot ${ballot}, although it has promised ballot ${told}.`,
      [fact`the proposer of ballot ${told} counts on it that nothing below is accepted any more`],
    );
  }

  #isDurable(id: NodeId, kind: 'promised' | 'accepted', ballot: number, slot: number | null): void {
    if (this.logOf(id).isDurable(ballot, slot ?? kind)) return;
    const what = slot === null ? '' : `slot ${slot} in `;
    this.#judge.violated(
      'durable-before-talk',
      [id],
      fact`${this.#judge.name(id)} says to have ${kind} ${what}ballot ${ballot} before that is on its disk.`,
      [fact`a power loss now takes it back, and others count on it`],
    );
  }
}

/** An acceptance by its ballot and slot, a promise by its ballot. */
function nameOfRecord(record: PaxosRecord): RecordName {
  if (record.kind === 'learned') return [record.kind, record.slot];
  return [record.ballot, record.kind === 'accepted' ? record.slot : record.kind];
}
