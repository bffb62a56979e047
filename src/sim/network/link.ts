import type { Message, NodeId } from '../engine/env.ts';
import type { RandomStream } from '../engine/random.ts';
import { createLatencySampler, type LatencyModel, type LatencySampler } from './latency.ts';
import type { WaitingCopies } from './waiting-copies.ts';

/**
 * The behavior of a network link when no fault affects it. Probabilities are in parts per million,
 * so 50000 is 5%.
 */
export interface LinkProfile {
  /** The distribution of the one-way delay. */
  readonly latency: LatencyModel;
  /** The probability that a message is dropped. Defaults to 0. */
  readonly lossPpm?: number;
  /**
   * Burst loss (Gilbert-Elliott model). Each message may move the link into or out of a bad state,
   * in which messages are dropped with probability `lossPpm`.
   */
  readonly burst?: {
    readonly enterPpm: number;
    readonly exitPpm: number;
    readonly lossPpm: number;
  };
  /** The probability that a message is delivered twice. Defaults to 0. */
  readonly duplicatePpm?: number;
  /**
   * The probability that a message is delayed by up to `reorderByUs`, so that later messages
   * overtake it.
   */
  readonly reorderPpm?: number;
  /** The upper bound of the extra delay of a reordered message. Defaults to 10 ms. */
  readonly reorderByUs?: number;
  /** Whether messages arrive in the order in which they were sent, as on a TCP connection. */
  readonly fifo?: boolean;
  /** The bandwidth. A message's size is the length of its JSON. Defaults to no limit. */
  readonly bytesPerSecond?: number;
  /**
   * The size of the send queue when `bytesPerSecond` is set. Messages that do not fit are dropped.
   */
  readonly queueLimitBytes?: number;
}

/** A message in flight. */
export interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly call: number;
  readonly digest: number;
  readonly message: Message;
}

/** A message that a clogged link holds back at the receiving end. */
export interface CloggedMessage extends InFlightMessage {
  /** The trace row of the send. */
  readonly cause: number;
}

/** Counts the effects of a fault, such as dropped messages. */
export interface EffectCounter {
  count: number;
  /** Details of the effect that the fault's kind does not convey. */
  details?: string;
}

/** Extra behavior that a fault applies to links while it is active. */
export interface LinkRule {
  /** The message types that the rule applies to, or null for all types. */
  readonly types: ReadonlySet<string> | null;
  readonly dropPpm: number;
  readonly duplicatePpm: number;
  readonly corruptPpm: number;
  readonly reorderPpm: number;
  /** Extra latency for each matching message. */
  readonly delay: LatencySampler | null;
  readonly effect: EffectCounter;
}

/**
 * Makes messages, or copies of them, arrive late.
 * @internal
 */
export interface LateRule {
  readonly matches: (type: string) => boolean;
  readonly reorderPpm: number;
  readonly duplicatePpm: number;
  readonly delay: LatencySampler;
  /** No message is delayed beyond this time. */
  readonly lastArrivalUs: number;
  /** Set if only replies are copied, and wait for their request. It belongs to one link. */
  readonly waiting?: WaitingCopies;
  readonly stream: RandomStream;
  readonly effect: EffectCounter;
}

/** A scripted outcome for one future message: the `left`-th message of `type` from now. */
export interface ScriptedDelivery {
  readonly type: string;
  left: number;
  /** The virtual arrival time of each copy. An empty list drops the message. */
  readonly arrivesUs: readonly number[];
  /** Whether it keeps its place in the order of a `fifo` link. */
  readonly isFifo?: boolean;
  /** Whether the message also travels as usual, with the same random draws. */
  readonly isCopy?: boolean;
  readonly effect: EffectCounter;
}

/** The outcome of one message, as decided when it was sent. */
export interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly sentUs: number;
  /** Whether a partition blocked the link. */
  readonly isCut: boolean;
  /** The time at which each copy is due. */
  readonly arrivesUs: number[];
}

/**
 * A directed link from one node to another.
 * @internal
 */
export class Link {
  readonly profile: LinkProfile;
  readonly latency: LatencySampler;
  lossPpm: number;
  /** Whether bursts and a full send queue still drop messages. */
  hasBackgroundLoss = true;
  readonly duplicatePpm: number;
  readonly reorderPpm: number;
  /**
   * The counters of the partitions that currently cut this link. Drops are attributed to the first.
   */
  readonly cuts: EffectCounter[] = [];
  /** The counters of the clogs that currently hold back this link's messages. */
  readonly clogs: EffectCounter[] = [];
  readonly rules: LinkRule[] = [];
  readonly lateRules: LateRule[] = [];
  readonly scriptedDeliveries: ScriptedDelivery[] = [];
  /** The messages that a clog holds back, oldest first. It drains after the clog ends. */
  readonly clogged: CloggedMessage[] = [];
  /** Whether only latency and independent loss apply, which enables the fast path. */
  simple = true;
  #hasFault = false;
  /** The number of calls to {@link refresh}. */
  changes = 0;
  inBurst = false;
  lastArrivalUs = -1;
  busyUntilUs = 0;
  readonly #plainProfile: boolean;
  readonly #stream: (purpose: string) => RandomStream;
  /** The streams are created lazily, because there are many links and most never need all three. */
  #latencyStream: RandomStream | null = null;
  #lossStream: RandomStream | null = null;
  #chaosStream: RandomStream | null = null;

  constructor(
    profile: LinkProfile,
    stream: (purpose: string) => RandomStream,
    sampler: LatencySampler = createLatencySampler(profile.latency),
  ) {
    this.profile = profile;
    this.latency = sampler;
    this.#stream = stream;
    this.lossPpm = profile.lossPpm ?? 0;
    this.duplicatePpm = profile.duplicatePpm ?? 0;
    this.reorderPpm = profile.reorderPpm ?? 0;
    this.#plainProfile =
      profile.burst === undefined &&
      this.duplicatePpm === 0 &&
      this.reorderPpm === 0 &&
      profile.fifo !== true &&
      profile.bytesPerSecond === undefined;
    this.refresh();
  }

  get latencyStream(): RandomStream {
    return (this.#latencyStream ??= this.#stream('latency'));
  }

  get lossStream(): RandomStream {
    return (this.#lossStream ??= this.#stream('loss'));
  }

  get chaosStream(): RandomStream {
    return (this.#chaosStream ??= this.#stream('chaos'));
  }

  /**
   * Updates the cached flags. Call this after any change of `cuts`, `clogs`, `rules`, `journeys` or
   * `pile`.
   */
  refresh(): void {
    this.changes += 1;
    this.#hasFault =
      this.cuts.length > 0 ||
      this.clogs.length > 0 ||
      this.clogged.length > 0 ||
      this.rules.length > 0 ||
      this.lateRules.length > 0 ||
      this.scriptedDeliveries.length > 0;
    this.simple = this.#plainProfile && !this.#hasFault;
  }

  /** Whether a fault affects the link, or clogged messages have not arrived yet. */
  hasFault(): boolean {
    return this.#hasFault;
  }

  /** Counts a sent message of this type, and returns its scripted outcome if it has one. */
  takeScriptedDelivery(type: string): ScriptedDelivery | null {
    let taken: ScriptedDelivery | null = null;
    for (const scripted of [...this.scriptedDeliveries]) {
      if (scripted.type !== type) continue;
      scripted.left -= 1;
      if (scripted.left > 0) continue;
      this.scriptedDeliveries.splice(this.scriptedDeliveries.indexOf(scripted), 1);
      taken ??= scripted;
    }
    this.refresh();
    return taken;
  }

  /** A link that loses every message is not random, and stays dead. */
  stopBackgroundLoss(): void {
    this.hasBackgroundLoss = false;
    if (this.lossPpm < 1_000_000) this.lossPpm = 0;
  }

  /** Advances the burst state by one message, and returns whether that message is dropped. */
  losesToBurst(): boolean {
    const { burst } = this.profile;
    if (burst === undefined || !this.hasBackgroundLoss) return false;
    const changes = this.lossStream.chance(this.inBurst ? burst.exitPpm : burst.enterPpm);
    if (changes) this.inBurst = !this.inBurst;
    return this.inBurst && this.lossStream.chance(burst.lossPpm);
  }
}
