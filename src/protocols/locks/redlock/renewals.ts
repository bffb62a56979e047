import { fact } from '../../../checker/index.ts';
import { isError, type Reply } from '../../../redis/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import { aboutLock } from '../../kit/violation-subject.ts';
import { createViolation } from '../../kit/violations.ts';
import { formatMs, MessageLog, type Grant } from '../common/index.ts';
import type { RedlockAssumptions } from './assumptions.ts';
import type { Ballot } from './client/quorum-call.ts';
import { getDriftMarginUs, getQuorum, type RedlockConfig } from './config.ts';

/** With NOSCRIPT, an extension takes four messages and two fsyncs, and a clock may run twice as fast. */
const STEPS_PER_TIMEOUT = 12;

/** One extension, timed on the clock of its client. */
interface Round {
  readonly beganUs: number;
  endedUs: number | null;
  ballot: Ballot | null;
}

interface Hold extends Grant {
  /** The start and the end of the acquisition, in true time. */
  readonly beganUs: number;
  readonly grantedUs: number;
  readonly validityUs: number;
  readonly rounds: Round[];
}

/** Checks that a holder that renews its lock loses it only if faults deny it a majority. */
export class Renewals {
  readonly messages: MessageLog;
  readonly #context: MonitorContext<RedlockConfig>;
  readonly #assumptions: RedlockAssumptions;
  readonly #maxStepUs: number;
  readonly #holds = new Map<string, Hold>();
  /** When each node last crashed, resumed, evicted a key or refused a write. */
  readonly #disturbedUs = new Map<NodeId, number>();
  /** When each server received the commands whose replies wait for an fsync. */
  readonly #receivedUs = new Map<NodeId, number[]>();
  /** When each server last sent a reply that a slow fsync had delayed. */
  readonly #slowUs = new Map<NodeId, number>();

  constructor(context: MonitorContext<RedlockConfig>, assumptions: RedlockAssumptions) {
    this.#context = context;
    this.#assumptions = assumptions;
    this.#maxStepUs = context.config.nodeTimeoutUs / STEPS_PER_TIMEOUT;
    this.messages = new MessageLog(context, this.#maxStepUs);
  }

  granted(grant: Grant, beganUs: number, validityUs: number): void {
    this.#holds.set(grant.id, {
      ...grant,
      beganUs,
      grantedUs: this.#context.nowUs(),
      validityUs,
      rounds: [],
    });
  }

  released(value: string): void {
    this.#holds.delete(value);
  }

  extending(value: string, clientUs: number): void {
    this.#holds.get(value)?.rounds.push({ beganUs: clientUs, endedUs: null, ballot: null });
  }

  extensionSettled(value: string, ballot: Ballot, clientUs: number): void {
    const round = this.#holds.get(value)?.rounds.at(-1);
    if (round !== undefined) Object.assign(round, { endedUs: clientUs, ballot });
  }

  disturbed(node: NodeId): void {
    this.#disturbedUs.set(node, this.#context.nowUs());
  }

  started(server: NodeId): void {
    this.#receivedUs.delete(server);
  }

  commandReceived(server: NodeId): void {
    getOrCreate(this.#receivedUs, server, () => []).push(this.#context.nowUs());
  }

  replySent(server: NodeId, reply: Reply): void {
    if (this.#isSyncOverdue(server)) this.#slowUs.set(server, this.#context.nowUs());
    this.#receivedUs.get(server)?.shift();
    if (isError(reply) && /^(?:MISCONF|OOM) /.test(reply.error)) this.disturbed(server);
  }

  lost(value: string, clientUs: number): void {
    const { config, nameOf, nowUs, report } = this.#context;
    const hold = this.#holds.get(value);
    if (hold === undefined || !this.#couldRenew(hold, clientUs)) return;
    const servers = this.#listUndisturbed(hold);
    if (servers.length < getQuorum(config.nodes)) return;
    const { client, key, grantedUs, rounds } = hold;
    report(
      createViolation(
        'renewal-keeps-lock',
        [client],
        aboutLock(
          key,
          fact`${nameOf(client)} lost lock ${key} after ${formatMs(nowUs() - grantedUs)}, while it was still working.`,
        ),
        [
          fact`Extensions sent: ${rounds.length}. No fault kept it from renewing the lock on ${servers.map(nameOf)}.`,
        ],
      ),
    );
  }

  /** Whether the client was running, had an extension left, and had the time for it. */
  #couldRenew({ client, beganUs, validityUs, rounds }: Hold, clientUs: number): boolean {
    const { config } = this.#context;
    const { extend, ttlUs, nodeTimeoutUs, contact, nodes } = config;
    if ((this.#disturbedUs.get(client) ?? -1) >= beganUs) return false;
    const maxRoundUs = nodeTimeoutUs * (contact === 'sequential' ? nodes : 1);
    const durationsUs = rounds.map((round) => (round.endedUs ?? clientUs) - round.beganUs);
    const roundUs = Math.min(maxRoundUs, Math.max(0, ...durationsUs)) + this.#maxStepUs;
    const leftUs = Math.min(validityUs, ttlUs - getDriftMarginUs(config) - roundUs);
    return extend === 'watchdog'
      ? ttlUs / 3 + roundUs < leftUs
      : rounds.length < config.maxExtensions &&
          roundUs < Math.min(leftUs, config.extendThresholdUs);
  }

  #listUndisturbed({ id, client, beganUs, grantedUs, rounds }: Hold): NodeId[] {
    const hindered = this.messages.listSince(grantedUs);
    const shortened = this.#assumptions.listShortened(id, 'clientUs');
    const wasHindered = (server: NodeId): boolean =>
      (this.#slowUs.get(server) ?? -1) >= grantedUs ||
      this.#isSyncOverdue(server) ||
      hindered.some(
        ({ from, to }) => (from === client && to === server) || (from === server && to === client),
      );
    const wasSilent = (server: NodeId): boolean =>
      rounds.some(({ ballot }) => ballot?.replies[server] === undefined);
    return this.#assumptions
      .listServers(id, grantedUs)
      .filter(
        (server) =>
          (this.#disturbedUs.get(server) ?? -1) < beganUs &&
          !shortened.some((copy) => copy.server === server) &&
          !(wasSilent(server) && wasHindered(server)),
      );
  }

  #isSyncOverdue(server: NodeId): boolean {
    return (
      this.#context.nowUs() - (this.#receivedUs.get(server)?.[0] ?? Infinity) > this.#maxStepUs
    );
  }
}
