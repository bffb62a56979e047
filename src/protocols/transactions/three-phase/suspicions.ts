import type { EffectTrait, Message, NodeId } from '../../../sim/index.ts';
import { addToGroup } from '../../../util/index.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { InjectedFaults, MonitorContext } from '../../kit/protocol.ts';
import type { ThreePhaseMessage } from './messages.ts';

type Obstacle = 'network' | 'disk' | 'pause' | 'clock';

const OBSTACLES: Readonly<
  Record<Obstacle, { readonly traits: readonly EffectTrait[]; readonly effect: string }>
> = {
  network: {
    traits: [
      'cuts-links',
      'drops-messages',
      'delays-messages',
      'holds-messages',
      'reorders-messages',
    ],
    effect: 'a message between them was lost or late',
  },
  disk: {
    traits: ['delays-fsync', 'fails-fsync'],
    effect: 'the fsync before the answer was held up',
  },
  pause: { traits: ['pauses'], effect: 'one of them was paused' },
  clock: { traits: ['drifts-clock'], effect: 'the timeout fired early' },
};

/** An obstacle explains a timeout only if it took at least this share of the wait. */
const MIN_SHARE = 0.25;

/** A question whose answer the simulator still holds: in a message, or behind an fsync. */
interface Exchange {
  readonly asker: NodeId;
  readonly asked: NodeId;
  readonly topic: string;
  readonly question: string;
  readonly startUs: number;
  /** The type of the question or the answer, whichever was sent last. */
  type: string;
  stage: 'question' | 'fsync' | 'answer';
  syncStartUs: number;
  syncUs: number;
  wasPaused: boolean;
}

interface Suspicion {
  readonly sentence: string;
  readonly obstacle: Obstacle;
  readonly exchange: Exchange;
  readonly atUs: number;
}

/**
 * Traces each timeout that took a running server for a crashed one to what held up its answer. A
 * server that received the question and did not answer, or an ignored answer, explains nothing.
 */
export class Suspicions {
  readonly #nowUs: () => number;
  readonly #nameOf: (node: NodeId) => string;
  readonly #running = new Set<NodeId>();
  readonly #paused = new Set<NodeId>();
  readonly #exchanges = new Map<string, Exchange>();
  readonly #byGid = new Map<string, Suspicion[]>();
  readonly #injected: InjectedFaults | undefined;

  constructor({ nowUs, nameOf, injected }: Pick<MonitorContext, 'nowUs' | 'nameOf' | 'injected'>) {
    this.#injected = injected;
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
  }

  started(node: NodeId): void {
    this.#running.add(node);
  }

  crashed(node: NodeId): void {
    this.#running.delete(node);
    this.#paused.delete(node);
    for (const [key, { asked }] of this.#exchanges) if (asked === node) this.#exchanges.delete(key);
  }

  paused(node: NodeId): void {
    this.#paused.add(node);
    for (const exchange of this.#exchanges.values())
      exchange.wasPaused ||= exchange.asker === node || exchange.asked === node;
  }

  resumed(node: NodeId): void {
    this.#paused.delete(node);
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    const { type, gid } = message as ThreePhaseMessage;
    if (isQuestion(type) && this.#running.has(to))
      this.#exchanges.set(toKey(from, to, gid), {
        asker: from,
        asked: to,
        topic: getTopic(message),
        startUs: this.#nowUs(),
        question: type,
        type,
        stage: 'question',
        syncStartUs: 0,
        syncUs: 0,
        wasPaused: this.#paused.has(to),
      });
    const exchange = isAnswer(type) ? this.#find(to, from, message) : undefined;
    if (exchange === undefined) return;
    exchange.syncUs = this.#getSyncUs(exchange);
    exchange.stage = 'answer';
    exchange.type = type;
  }

  handled(node: NodeId, from: NodeId, message: Message): void {
    const { type, gid } = message as ThreePhaseMessage;
    if (isAnswer(type) && this.#find(node, from, message)?.stage === 'answer')
      this.#exchanges.delete(toKey(node, from, gid));
    const exchange = isQuestion(type) ? this.#find(from, node, message) : undefined;
    if (exchange?.stage !== 'question') return;
    exchange.stage = 'fsync';
    exchange.syncStartUs = this.#nowUs();
  }

  /** A copy from an earlier exchange says nothing about the current one. */
  #find(asker: NodeId, asked: NodeId, message: Message): Exchange | undefined {
    const exchange = this.#exchanges.get(toKey(asker, asked, (message as ThreePhaseMessage).gid));
    return exchange?.topic === getTopic(message) ? exchange : undefined;
  }

  /** No fsync is pending, so the node has given all the answers that it will give. */
  idle(node: NodeId): void {
    for (const [key, { asked, stage }] of this.#exchanges)
      if (asked === node && stage === 'fsync') this.#exchanges.delete(key);
  }

  timedOut(asker: NodeId, asked: NodeId, gid: string, timeoutUs: number): void {
    const exchange = this.#exchanges.get(toKey(asker, asked, gid));
    if (exchange === undefined) return;
    this.#exchanges.delete(toKey(asker, asked, gid));
    const sentence = `${this.#nameOf(asked)} was running but did not answer ${this.#nameOf(asker)} about ${gid} within ${timeoutUs / 1_000} ms`;
    for (const obstacle of this.#listObstacles(exchange, timeoutUs))
      addToGroup(this.#byGid, gid, { sentence, obstacle, exchange, atUs: this.#nowUs() });
  }

  #listObstacles(exchange: Exchange, timeoutUs: number): readonly Obstacle[] {
    if (exchange.wasPaused) return ['pause'];
    const waitedUs = this.#nowUs() - exchange.startUs;
    if (waitedUs < (1 - MIN_SHARE) * timeoutUs) return ['clock'];
    const diskShare = this.#getSyncUs(exchange) / waitedUs;
    if (diskShare < MIN_SHARE) return ['network'];
    return diskShare > 1 - MIN_SHARE ? ['disk'] : ['disk', 'network'];
  }

  #getSyncUs({ stage, syncStartUs, syncUs }: Exchange): number {
    return stage === 'fsync' ? this.#nowUs() - syncStartUs : syncUs;
  }

  /** Explains a false suspicion in this transaction by a fault on those two servers during the wait. */
  explain(gid: string, isUnreliable: boolean): Exemption | null {
    for (const { sentence, obstacle, exchange, atUs } of this.#byGid.get(gid) ?? []) {
      const { traits, effect } = OBSTACLES[obstacle];
      const nodes = [exchange.asker, exchange.asked];
      const faults =
        this.#injected?.list({
          traits,
          nodes,
          types: [exchange.question, exchange.type],
          sinceUs: exchange.startUs,
          untilUs: atUs,
        }) ?? [];
      if (faults.length > 0 || (isUnreliable && obstacle === 'network'))
        return {
          reason: `${sentence}, because ${effect}, and three-phase commit treats a timeout as a crash (Skeen 1981)`,
          faults,
        };
    }
    return null;
  }
}

function isQuestion(type: string): boolean {
  return type === 'PreCommit' || type === 'StateQuery';
}

function isAnswer(type: string): boolean {
  return type === 'PreCommitAck' || type === 'PreCommitRefusal' || type === 'StateReply';
}

function getTopic(message: Message): string {
  const { type, round } = message as ThreePhaseMessage;
  return `${type === 'StateQuery' || type === 'StateReply' ? 'state' : 'pre-commit'} ${round}`;
}

function toKey(asker: NodeId, asked: NodeId, gid: string): string {
  return `${asker} ${asked} ${gid}`;
}
