import { aboutElection } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, phrase } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import { type RecordName, ShadowLog } from '../../../kit/shadow-log.ts';
import type { PaxosRecord } from '../acceptor.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosView } from '../observer.ts';
import type { Proposal } from '../value.ts';

/**
 * Checks that acceptors persist their promises and acceptances before sending them, and honor them.
 */
export class Promises {
  readonly #reporter: ViolationReporter;
  readonly #accepted: (acceptor: NodeId, proposal: Proposal) => void;
  readonly #logs: (ShadowLog<PaxosRecord> | undefined)[] = [];
  /** Highest ballot for which each server has sent a promise. */
  readonly #promised: number[] = [];

  /** `accepted` is called for each acceptance once it is durable. */
  constructor(
    reporter: ViolationReporter,
    accepted: (acceptor: NodeId, proposal: Proposal) => void,
  ) {
    this.#reporter = reporter;
    this.#accepted = accepted;
  }

  logOf(node: NodeId): ShadowLog<PaxosRecord> {
    return (this.#logs[node] ??= new ShadowLog<PaxosRecord>(identifyRecord, {
      onDurable: (record) => {
        if (record.kind === 'accepted') this.#accepted(node, record);
      },
    }));
  }

  sending({ id }: PaxosView, message: PaxosMessage): void {
    if (message.type === 'Promise') {
      this.#checkPromiseHonored(id, message.ballot, true);
      this.#promised[id] = message.ballot;
      this.#checkDurable(id, 'promised', message.ballot, null);
    } else if (message.type === 'Accepted') {
      this.#checkPromiseHonored(id, message.ballot, false);
      for (const slot of message.slots) this.#checkDurable(id, 'accepted', message.ballot, slot);
    }
  }

  #checkPromiseHonored(id: NodeId, ballot: number, isPromise: boolean): void {
    const promised = this.#promised[id] ?? 0;
    if (isPromise ? ballot > promised : ballot >= promised) return;
    this.#reporter.violated(
      'promise-kept',
      [id],
      aboutElection(
        ballot,
        fact`${this.#reporter.name(id)} ${isPromise ? fact`promised` : fact`accepted a proposal in`} ballot ${ballot} after it had promised ballot ${promised}.`,
      ),
      [
        fact`the proposer of ballot ${promised} relies on no lower ballot being accepted after that promise`,
      ],
    );
  }

  #checkDurable(
    id: NodeId,
    kind: 'promised' | 'accepted',
    ballot: number,
    slot: number | null,
  ): void {
    if (this.logOf(id).isDurable(ballot, slot ?? kind)) return;
    const what = slot === null ? '' : fact`slot ${slot} in `;
    this.#reporter.violated(
      'persist-before-send',
      [id],
      aboutElection(
        ballot,
        fact`${this.#reporter.name(id)} reported that it ${phrase(kind)} ${what}ballot ${ballot} before syncing that to disk.`,
      ),
      [fact`a power loss would now undo a response that other servers rely on`],
    );
  }
}

/** Identifies an acceptance by ballot and slot, and a promise by ballot. */
function identifyRecord(record: PaxosRecord): RecordName {
  if (record.kind === 'learned') return [record.kind, record.slot];
  return [record.ballot, record.kind === 'accepted' ? record.slot : record.kind];
}
