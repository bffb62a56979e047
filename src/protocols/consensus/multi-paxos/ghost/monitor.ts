// Overview: Checks the Paxos invariants with ghost state: a record of promises, decisions and
// executions that the servers cannot read and that survives their crashes.

import { aboutEntry } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import { ViolationReporter } from '../../../kit/violations.ts';
import {
  ConsensusStatistics,
  KeyValueMachine,
  Witness,
  type ApplyResult,
  type ClientRequest,
} from '../../key-value/index.ts';
import type { InvariantViolation, MonitorContext, RunPhase } from '../../../kit/protocol.ts';
import type { ShadowLog } from '../../../kit/shadow-log.ts';
import type { PaxosRecord } from '../acceptor.ts';
import type { PaxosConfig } from '../config.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosObserver, PaxosView } from '../observer.ts';
import { sameValue, formatValue, type Value } from '../value.ts';
import { Decisions } from './decisions.ts';
import { Executions } from './executions.ts';
import { Promises } from './promises.ts';
import { Recovery } from './recovery.ts';

const REPLICATION_MESSAGES: readonly PaxosMessage['type'][] = [
  'Accept',
  'Accepted',
  'Learn',
  'Learned',
];

/** Observes all servers of a run and checks the invariants after every event. */
export class PaxosMonitor implements PaxosObserver {
  /** Receives the clients' requests and outcomes. */
  readonly witness: Witness;
  readonly statistics: ConsensusStatistics = new ConsensusStatistics();
  readonly #reporter: ViolationReporter;
  readonly #freshReads: boolean;
  readonly #decisions: Decisions;
  readonly #promises: Promises;
  readonly #executions: Executions;
  readonly #recovery: Recovery;
  #acknowledged = 0;

  constructor({ servers, config, nameOf, report, nowUs, injected }: MonitorContext<PaxosConfig>) {
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#freshReads = config.reads !== 'leaderLocal';
    this.witness = new Witness(this.#reporter, this.#freshReads);
    this.#decisions = new Decisions(this.#reporter, servers.length);
    this.#promises = new Promises(this.#reporter, (acceptor, proposal) => {
      this.#decisions.accepted(acceptor, proposal);
    });
    const reference = new KeyValueMachine(config.sessionExpiryUs);
    this.#executions = new Executions(this.#reporter, reference, this.witness);
    this.#recovery = new Recovery(this.#reporter, config, servers.length, nowUs, injected);
  }

  phase(phase: RunPhase): void {
    if (phase === 'healed') this.#recovery.healed();
  }

  unfinished(): readonly InvariantViolation[] {
    return this.#recovery.unfinished();
  }

  countBacklog(): number {
    return this.#recovery.countBacklog();
  }

  crashed(id: NodeId): void {
    this.#recovery.crashed(id);
    this.statistics.crashed(id);
  }

  logOf(node: NodeId): ShadowLog<PaxosRecord> {
    return this.#promises.logOf(node);
  }

  started(node: PaxosView): void {
    this.#executions.started(node.id);
    this.#recovery.started(node);
    this.statistics.started(node.id);
  }

  becameLeader(): void {
    this.statistics.elected();
  }

  sending(node: PaxosView, _to: NodeId, message: PaxosMessage): void {
    this.#promises.sending(node, message);
    if (REPLICATION_MESSAGES.includes(message.type)) this.statistics.replicationSent();
  }

  proposed(node: PaxosView, slot: number, value: Value): void {
    this.#decisions.proposed(node, slot, value);
  }

  requested(slot: number, value: Value, request: ClientRequest): void {
    this.#decisions.requested(slot, value);
    this.statistics.proposed(slot);
    this.witness.proposed({ index: slot, term: value.madeIn }, request);
  }

  learned(node: PaxosView, slot: number, value: Value): void {
    this.#decisions.learned(node, slot, value);
  }

  executed(node: PaxosView, slot: number, value: Value, result: ApplyResult, hash: number): void {
    this.#executions.executed(node, slot, value, result, hash);
    this.statistics.applied(slot);
  }

  acknowledgedSlot(): number {
    return this.#acknowledged;
  }

  acknowledged({ id }: PaxosView, slot: number, value: Value | null): void {
    this.#acknowledged = Math.max(this.#acknowledged, slot);
    if (value === null) return;
    this.statistics.acknowledged(slot);
    const chosen = this.#decisions.chosenAt(slot);
    if (chosen !== null && sameValue(chosen, value)) return;
    this.#reporter.violated(
      'answered-when-chosen',
      [id],
      aboutEntry(
        slot,
        fact`${this.#reporter.name(id)} acknowledged "${formatValue(value)}" to a client, but that command is not chosen for slot ${slot}.`,
      ),
      [fact`the next leader may assign the slot to another command`],
    );
  }

  readServed({ id, ballot }: PaxosView, key: string, slot: number, floor: number): void {
    if (!this.#freshReads || slot >= floor) return;
    this.#reporter.violated(
      'reads-are-fresh',
      [id],
      aboutEntry(
        floor,
        fact`${this.#reporter.name(id)}, leader of ballot ${ballot}, served a stale read of ${key} from slot ${slot}; slot ${floor} was acknowledged to a client before the read arrived.`,
      ),
    );
  }
}
