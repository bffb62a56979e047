// Overview: The adversary watches a run, and places faults in episodes. It knows roles, kinds of
// step (`steps.ts`) and the faults that the run allows (`moves.ts`), but no protocol and no bug.
// Each fault has an ordinary trigger, so the schedule replays and shrinks like any other.

import { getOrCreate } from '../../../util/index.ts';
import type { Message, NodeId } from '../../engine/env.ts';
import type { DiskChange } from '../../engine/ports.ts';
import type { RandomStream } from '../../engine/random.ts';
import type { EffectCounter } from '../../network/link.ts';
import type { AimOptions, FaultInjector } from '../aimed/strikes.ts';
import type { FaultAction } from '../fault.ts';
import type { FaultWorld } from '../fault-world.ts';
import { hasTrait } from '../traits.ts';
import type { TriggerListener } from '../trigger-hub.ts';
import { Moves, type Aim, type Tactic } from './moves.ts';
import { StepWatcher, type Step } from './steps.ts';

/**
 * Brief faults disturb a node, and may leave it in a wrong state that nobody sees yet. A harsh fault
 * at one of its next new steps exposes that state. A rest follows, in which the clients see the result.
 */
interface Episode {
  /**
   * A first move of another sort. It keeps one piece of work open so that the other moves overlap
   * it, strikes while a write is not yet durable, or loses the reply for work that is done.
   */
  opening: 'block' | 'write' | 'reply' | null;
  disturbancesLeft: number;
  exposuresLeft: number;
  /** All exposures of an episode are alike, because some bugs need a repetition. */
  exposure: Tactic;
  /** The node of the latest move, or -1. */
  victim: NodeId;
  /** Set if the latest move was brief. */
  disturbance: Disturbance | null;
  /** The next move falls into this period. */
  fromUs: number;
  untilUs: number;
  /** The episode lasts at least until then. */
  blockedUntilUs: number;
  successesAtEnd?: number;
}

interface Disturbance {
  readonly effect: EffectCounter;
  readonly endUs: number;
  readonly isCrash: boolean;
  /** The kinds of step that the victim has taken since. */
  readonly seen: Set<number>;
}

const DISTURBANCES: readonly Tactic[] = [
  'hold',
  'pause',
  'drop',
  'crash',
  'tear',
  'tear',
  'any',
  'any',
];
const EXPOSURES: readonly Tactic[] = [
  'isolate',
  'isolate',
  'mute',
  'mute',
  'drop',
  'crash',
  'crash',
  'crash',
];
const DISTURBANCE_COUNTS = [0, 0, 0, 1, 1, 1, 1, 2];
const EXPOSURE_COUNTS = [1, 1, 1, 1, 1, 1, 2, 6];
/** A restart costs as much as hundreds of events. */
const MAX_FURTHER_RESTARTS = 2;
/** A disturbance lasts for one to two times the timeout, divided by one of these. */
const BREVITIES = [32, 16, 8, 8, 4, 4, 3, 2];
const BLOCK_PPM = 170_000;
/** Background work is dangerous while other work is open. */
const HURRIED_BLOCK_PPM = 450_000;
const WRITE_ATTACK_PPM = 250_000;
const REPLY_ATTACK_PPM = 200_000;
const TCP_CONTROL: readonly string[] = ['tcp-syn', 'tcp-syn-ack', 'tcp-fin', 'tcp-rst'];
const BLOCK_TIMEOUTS = [3, 4, 6];
/** The chance of a move after a rare step of a central node, as soon as a move is due. */
const BASE_SHARE = 0.04;
const MAX_SHARE = 0.8;
const MAX_FAULTS = 200;
/** The file changes before which housekeeping is interrupted. Even the shortest has the first few. */
const HOUSEKEEPING_CHANGES = [2, 2, 2, 3, 3, 4, 4, 5, 6, 7, 8];

/** @internal */
export class Adversary implements TriggerListener {
  readonly #world: FaultWorld;
  readonly #options: AimOptions;
  readonly #injector: FaultInjector;
  readonly #stream: RandomStream;
  readonly #timeoutUs: number;
  readonly #moves: Moves;
  readonly #watcher: StepWatcher;
  /** The latest time of each kind of step. */
  readonly #kinds = new Map<number, { lastUs: number }>();
  /** The cuts that last until the next exposure, or else until their time. */
  #cuts: { readonly id: string; dueUs: number }[] = [];
  #episode: Episode;
  #event = 0;
  #faults = 0;

  constructor(world: FaultWorld, options: AimOptions, injector: FaultInjector) {
    const { stream, timeoutUs, bag, fromUs } = options;
    this.#world = world;
    this.#options = options;
    this.#injector = injector;
    this.#stream = stream;
    this.#timeoutUs = timeoutUs;
    this.#moves = new Moves(world, bag, stream);
    this.#watcher = new StepWatcher(world.clients);
    this.#episode = this.#drawEpisode(fromUs + stream.pick([0, 1, 1]) * timeoutUs);
  }

  onMark(node: NodeId, name: string, detail: object): void {
    this.#watcher.onMark(node, name, detail);
  }

  onMessage(on: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): void {
    this.#watcher.onMessage(on, from, to, message);
  }

  onDiskChange(node: NodeId, change: DiskChange, file: string): void {
    this.#watcher.onDiskChange(node, change, file);
  }

  onEvent(event: number): void {
    const step = this.#watcher.takeStep();
    const nowUs = this.#world.simulation.elapsedUs;
    this.#event = event;
    if (step !== null && nowUs < this.#options.untilUs && this.#faults < MAX_FAULTS)
      this.#consider(step, nowUs);
    // In a replay, the faults of an event start before others end.
    if (!this.#cuts.some(({ dueUs }) => dueUs <= nowUs)) return;
    const due = this.#cuts.filter(({ dueUs }) => dueUs <= nowUs).map(({ id }) => id);
    const ended = this.#injector.end(due, event);
    this.#cuts = this.#cuts.filter(({ id }) => !ended.includes(id));
  }

  #consider(step: Step, nowUs: number): void {
    if (nowUs > Math.max(this.#episode.untilUs, this.#episode.blockedUntilUs)) {
      if (!this.#hasRecovered()) return;
      this.#episode = this.#drawEpisode(nowUs + this.#stream.between(0, this.#timeoutUs >> 2));
    }
    const known = getOrCreate(this.#kinds, step.kind, () => ({ lastUs: -Infinity }));
    // Each kind of step gets about the same number of moves, however often it occurs.
    const rarity = Math.min(1, (nowUs - known.lastUs) / this.#timeoutUs);
    known.lastUs = nowUs;
    if (this.#hurryHousekeeping(step, rarity, nowUs)) return;
    const share = Math.min(MAX_SHARE, this.#weigh(step, rarity, nowUs));
    if (share === 0 || !this.#stream.chance(Math.floor(1_000_000 * share))) return;
    const episode = this.#episode;
    const aim = this.#aim(step);
    const isFirst = episode.victim < 0;
    episode.victim = aim.victim;
    const { opening } = episode;
    episode.opening = null;
    if (opening === 'block') this.#block(step, aim, nowUs);
    else if (opening === 'write') this.#attackWrite(step, aim, nowUs);
    else if (opening === 'reply') this.#loseReply(step, aim, nowUs);
    else if (nowUs < episode.blockedUntilUs) this.#crashWithOpenWork(step, aim, nowUs);
    else if (episode.disturbancesLeft > 0 || (isFirst && aim.change?.isRare === true))
      this.#disturb(step, aim, nowUs, this.#pickDisturbance(step, aim));
    else this.#expose(step, aim, nowUs);
  }

  /** Another fault could repair a system that is stuck, so an operation must succeed first. */
  #hasRecovered(): boolean {
    const successes = this.#world.countSuccesses?.();
    if (successes === undefined || this.#faults === 0) return true;
    return successes > (this.#episode.successesAtEnd ??= successes);
  }

  /** Starts a node's housekeeping amid its other work, and crashes it during or after that. */
  #hurryHousekeeping(step: Step, rarity: number, nowUs: number): boolean {
    const [episode, stream, timeoutUs] = [this.#episode, this.#stream, this.#timeoutUs];
    const hasOpenWork = nowUs < episode.blockedUntilUs && step.node === episode.victim;
    // In its first timeout, a system has no data to lose.
    if (nowUs < Math.max(episode.fromUs, timeoutUs)) return false;
    if (!hasOpenWork && !(episode.victim < 0 && step.changesFiles)) return false;
    const action = this.#moves.findHousekeeping(step.node);
    const share = hasOpenWork ? 0.2 : episode.opening === 'block' ? 0 : 0.05 + 0.3 * rarity;
    if (action === null || !stream.chance(Math.floor(1_000_000 * share))) return false;
    this.#start(action, null);
    const change = { nth: stream.pick(HOUSEKEEPING_CHANGES), isRare: true };
    const aim = { victim: step.node, peer: undefined, sentType: undefined, change };
    const tear = stream.chance(600_000) ? this.#moves.draw('tear', aim) : null;
    const crash = tear ?? this.#moves.draw('crash', aim);
    const delayUs = tear === null ? stream.between(timeoutUs >> 5, timeoutUs >> 2) : 0;
    const forUs = this.#limit(timeoutUs >> 2);
    if (crash !== null) this.#start(crash, forUs, delayUs);
    episode.fromUs = nowUs + delayUs + forUs + (timeoutUs >> 3);
    return true;
  }

  #drawEpisode(fromUs: number): Episode {
    const stream = this.#stream;
    return {
      opening: this.#drawOpening(),
      disturbancesLeft: stream.pick(DISTURBANCE_COUNTS),
      exposuresLeft: stream.pick(EXPOSURE_COUNTS),
      exposure: stream.pick(EXPOSURES),
      victim: -1,
      disturbance: null,
      fromUs,
      untilUs: fromUs + 3 * this.#timeoutUs,
      blockedUntilUs: 0,
    };
  }

  #drawOpening(): Episode['opening'] {
    const stream = this.#stream;
    if (stream.chance(this.#options.hurriesTimers ? HURRIED_BLOCK_PPM : BLOCK_PPM)) return 'block';
    if (this.#watcher.fileChanges.hasSyncs && stream.chance(WRITE_ATTACK_PPM)) return 'write';
    return this.#moves.allows('reset') && stream.chance(REPLY_ATTACK_PPM) ? 'reply' : null;
  }

  /** Returns the chance of a move after this step. */
  #weigh(step: Step, rarity: number, nowUs: number): number {
    const episode = this.#episode;
    const { node, hasMark } = step;
    if (nowUs < episode.fromUs || episode.exposuresLeft === 0) return 0;
    const { servers } = this.#world;
    const blocks = episode.opening === 'block';
    if (blocks && !step.sent.some(({ to }) => servers.includes(to))) return 0;
    if (episode.opening === 'write' && !step.changesFiles) return 0;
    if (episode.opening === 'reply') {
      const hasData = step.sent.some(({ type }) => !TCP_CONTROL.includes(type));
      const isReply = hasData && servers.includes(node) && !step.opensWork;
      return isReply ? 0.1 + 0.4 * rarity : 0;
    }
    if (this.#world.clientRole === undefined && !this.#isUnderTest(node)) return 0;
    if (episode.disturbance?.effect.count === 0 && nowUs >= episode.disturbance.endUs) {
      episode.disturbance = null;
      episode.victim = -1;
    }
    // A system that takes few steps must not wait long for its fault.
    const urgency = 1 + (8 * (nowUs - episode.fromUs)) / this.#timeoutUs;
    const weight = step.opensWork ? 9 : step.changesFiles ? 4 : hasMark || step.isForClient ? 2 : 1;
    const isCentral = this.#isCentral(node);
    const share = BASE_SHARE * rarity * urgency * weight * (isCentral ? 1 : 0.1);
    // What a node sends after a write, it has promised to finish.
    if (blocks) return (share / weight) * (step.changesFiles ? 12 : 1);
    if (nowUs < episode.blockedUntilUs) {
      if (node !== episode.victim) return 0;
      // Housekeeping may forget the open work. Else the end of the block is the last chance.
      if (this.#isBeforeHousekeeping(step) || step.isHousekeeping) return 0.4;
      return episode.blockedUntilUs - nowUs < this.#timeoutUs >> 1 ? 0.3 : 0;
    }
    if (episode.exposure === 'unplug' && episode.disturbance !== null)
      return node === episode.victim && (step.sent.length > 0 || step.changesFiles) ? MAX_SHARE : 0;
    if (episode.disturbance !== null)
      return node === episode.victim
        ? Math.max(
            episode.disturbance.isCrash ? 0 : share / 2,
            weighFollowUp(step, episode.disturbance, nowUs),
          )
        : 0;
    if (episode.victim < 0) return this.#isBeforeHousekeeping(step) ? Math.max(share, 0.3) : share;
    // The successor of a victim is next.
    if (node === episode.victim) return 0;
    return hasMark ? 0.5 : isCentral ? 2 * share : 0;
  }

  #isBeforeHousekeeping({ node, changesFiles }: Step): boolean {
    return changesFiles && this.#watcher.fileChanges.listHousekeeping(node).length > 0;
  }

  /** Unless clients compete for a role, the servers are under test. */
  #isUnderTest(node: NodeId): boolean {
    return this.#world.clients.includes(node) === (this.#world.clientRole !== undefined);
  }

  /** A node is central if it has the role that others compete for, or else if it works for a client. */
  #isCentral(node: NodeId): boolean {
    const { clientRole, servers } = this.#world;
    if (clientRole !== undefined) return clientRole.find() === node;
    const leads = (server: NodeId): boolean => this.#world.roleOf(server) === 'leader';
    return leads(node) || (node === this.#watcher.lastAsked && !servers.some(leads));
  }

  #aim({ node, peers, sent }: Step): Aim {
    const stream = this.#stream;
    const { disturbance, opening, blockedUntilUs } = this.#episode;
    const toServers = sent.filter(({ to }) => this.#world.servers.includes(to));
    const message =
      sent.length === 0 ? undefined : stream.pick(toServers.length > 0 ? toServers : sent);
    const peer = message?.to ?? peers[0];
    const maySwap =
      peer !== undefined &&
      disturbance === null &&
      opening === null &&
      blockedUntilUs === 0 &&
      this.#isUnderTest(peer);
    const swaps = maySwap && stream.chance(this.#isUnderTest(node) ? 100_000 : 800_000);
    const change = this.#watcher.fileChanges.drawChange(swaps ? peer : node, stream);
    return swaps
      ? { victim: peer, peer: node, sentType: undefined, change }
      : { victim: node, peer, sentType: message?.type, change };
  }

  #block(step: Step, aim: Aim, nowUs: number): void {
    const [episode, stream] = [this.#episode, this.#stream];
    const action = this.#moves.draw('block', aim);
    const forUs = this.#limit(stream.pick(BLOCK_TIMEOUTS) * this.#timeoutUs);
    if (action === null) return;
    this.#start(action, forUs);
    episode.blockedUntilUs = nowUs + forUs;
    episode.untilUs = nowUs + forUs;
    episode.exposuresLeft = 1 + MAX_FURTHER_RESTARTS;
    // A crash would discard the work that is only in memory.
    if (this.#options.hurriesTimers && stream.chance(600_000)) episode.exposuresLeft = 0;
    else if (stream.chance(400_000))
      this.#crashWithOpenWork(step, { ...aim, change: undefined }, nowUs);
  }

  /** The retry may do harm on its own. */
  #loseReply(step: Step, aim: Aim, nowUs: number): void {
    this.#disturb(step, aim, nowUs, 'reset');
    if (this.#stream.chance(400_000)) return;
    this.#episode.exposuresLeft = 0;
    this.#episode.untilUs = nowUs + this.#timeoutUs;
  }

  /** Lets the others build on a write that is not durable, and then takes the page cache. */
  #attackWrite(step: Step, aimAtOne: Aim, nowUs: number): void {
    const [episode, stream, timeoutUs] = [this.#episode, this.#stream, this.#timeoutUs];
    const isServer = this.#world.servers.includes(aimAtOne.victim);
    const aim = {
      ...aimAtOne,
      hitsAll: isServer && this.#moves.mayHitAll && stream.chance(700_000),
    };
    if (aim.hitsAll && stream.chance(aim.change?.isRare === true ? 700_000 : 250_000)) {
      this.#disturb(step, aim, nowUs, 'tear');
      return;
    }
    const fails = this.#moves.allows('fail-sync') && stream.chance(250_000);
    const hold = this.#moves.draw(fails ? 'fail-sync' : 'hold-sync', aim);
    if (hold === null) return;
    const maxUs = fails ? timeoutUs >> 2 : timeoutUs + (timeoutUs >> 2);
    const forUs = this.#limit(stream.between(maxUs >> 2, maxUs));
    const downUs = this.#limit(stream.between(1, Math.max(1, timeoutUs >> 4)));
    const unplug = fails || stream.chance(600_000) ? this.#moves.draw('unplug', aim) : null;
    const { effect } = this.#start(hold, forUs);
    if (unplug !== null) this.#start(unplug, downUs, forUs - 1);
    // Otherwise the victim crashes as it acts on the write, which other work has overtaken.
    episode.disturbance = { effect, endUs: nowUs + forUs, isCrash: false, seen: new Set() };
    episode.disturbancesLeft = 0;
    episode.exposure = 'crash';
    episode.exposuresLeft = unplug === null ? 1 : 0;
    episode.fromUs = nowUs + forUs;
    episode.untilUs = nowUs + forUs + timeoutUs;
  }

  /** The victim recovers with its work still open, and must not lose it. */
  #crashWithOpenWork(step: Step, aim: Aim, nowUs: number): void {
    const [episode, timeoutUs] = [this.#episode, this.#timeoutUs];
    const isTear = aim.change?.isRare === true;
    const action = this.#draw(isTear ? 'tear' : 'crash', ['crash'], aim);
    const briefUs = isTear ? timeoutUs >> 2 : this.#stream.between(1, Math.max(1, timeoutUs >> 2));
    const forUs = this.#limit(briefUs);
    episode.exposuresLeft -= 1;
    episode.fromUs = nowUs + forUs + (timeoutUs >> 4);
    if (action !== null) this.#strike(step, action, forUs);
  }

  #pickDisturbance(step: Step, { change, sentType }: Aim): Tactic {
    const stream = this.#stream;
    const tearPpm = change?.isRare === true ? 700_000 : step.changesFiles ? 400_000 : 0;
    if (stream.chance(tearPpm)) return 'tear';
    const awaitsReplies = sentType !== undefined && !step.isForClient;
    const stallPpm = step.opensWork ? 500_000 : awaitsReplies ? 300_000 : 0;
    return stream.chance(stallPpm) ? 'stall' : stream.pick(DISTURBANCES);
  }

  #disturb(step: Step, aim: Aim, nowUs: number, tactic: Tactic): void {
    const [episode, stream, timeoutUs] = [this.#episode, this.#stream, this.#timeoutUs];
    const action = this.#draw(tactic, DISTURBANCES, aim);
    episode.disturbancesLeft -= 1;
    if (action === null) return;
    const isTear = hasTrait(action, 'interrupts-write');
    // A server soon gives up on the replies for a request.
    const isAwaited = tactic === 'stall' && step.isForClient;
    const scaleUs = Math.ceil(timeoutUs / stream.pick(BREVITIES) / (isAwaited ? 3 : 1));
    const minUs = isTear ? timeoutUs >> 2 : 0;
    const forUs = this.#limit(Math.max(minUs, stream.between(scaleUs, 2 * scaleUs)));
    const effect = this.#strike(step, action, forUs);
    const isCrash = hasTrait(action, 'restarts');
    episode.disturbance = { effect, endUs: nowUs + forUs, isCrash, seen: new Set() };
    // Only another restart shows what a crash has left on the disk.
    if (isTear && stream.chance(900_000)) episode.exposure = 'crash';
    // After a kill, a node may show what only the page cache has, until its next fsync.
    if (isTear && !hasTrait(action, 'loses-unsynced-data') && stream.chance(700_000))
      episode.exposure = 'unplug';
    // An isolation would lose the replies that a stall holds back.
    const isStall = tactic === 'stall' && hasTrait(action, 'holds-messages');
    if (isStall && stream.chance(500_000)) episode.exposure = 'mute';
    episode.fromUs = nowUs + (isCrash || (!isStall && stream.chance(700_000)) ? forUs : 0);
    episode.untilUs = nowUs + forUs + 2 * timeoutUs;
  }

  #expose(step: Step, aim: Aim, nowUs: number): void {
    const [episode, stream, timeoutUs] = [this.#episode, this.#stream, this.#timeoutUs];
    const action = this.#draw(episode.exposure, EXPOSURES, aim);
    const isUrgent = nowUs < (episode.disturbance?.endUs ?? 0);
    episode.exposuresLeft -= 1;
    episode.disturbance = null;
    if (action === null) return;
    // With two nodes cut off, there is often no quorum that could contradict either.
    for (const cut of this.#cuts) if (stream.chance(900_000)) cut.dueUs = nowUs;
    const isCrash = hasTrait(action, 'restarts');
    if (isCrash && stream.chance(700_000)) {
      const forUs = this.#limit(stream.between(1_000, Math.max(1_000, timeoutUs >> 1)));
      const effect = this.#strike(step, action, forUs);
      episode.disturbance = { effect, endUs: nowUs + forUs, isCrash, seen: new Set() };
      episode.exposuresLeft = Math.min(episode.exposuresLeft, MAX_FURTHER_RESTARTS);
      episode.fromUs = nowUs + forUs;
      episode.untilUs = nowUs + forUs + timeoutUs;
      return;
    }
    const forUs = this.#limit(stream.between(timeoutUs + (timeoutUs >> 2), 2 * timeoutUs));
    if (hasTrait(action, 'cuts-links')) {
      // The messages of this step may arrive, and those of the next one not.
      const delayUs =
        !isUrgent && stream.chance(250_000) ? stream.between(0, this.#options.drawHopUs()) : 0;
      this.#cuts.push({ id: this.#start(action, null, delayUs).id, dueUs: nowUs + forUs });
    } else this.#strike(step, action, forUs);
    episode.fromUs = nowUs + (timeoutUs >> 3);
    episode.untilUs = nowUs + forUs;
  }

  #limit(forUs: number): number {
    return Math.min(forUs, this.#options.profile.forMaxUs);
  }

  /** A tactic that the run rules out gives way to one that it allows. */
  #draw(tactic: Tactic, others: readonly Tactic[], aim: Aim): FaultAction | null {
    for (const one of [tactic, ...this.#stream.shuffle(others), 'any' as const]) {
      const action = one === 'tear' && aim.change === undefined ? null : this.#moves.draw(one, aim);
      if (action !== null) return action;
    }
    return null;
  }

  #strike(step: Step, action: FaultAction, forUs: number): EffectCounter {
    const isSudden = hasTrait(action, 'restarts') && !hasTrait(action, 'interrupts-write');
    // What a process has just sent may never leave its machine.
    const mayLoseSent = isSudden && step.sent.length > 0 && this.#episode.exposure !== 'unplug';
    if (mayLoseSent && this.#stream.chance(750_000)) {
      const loss = this.#moves.drawLossOfSent(
        step.node,
        step.sent.map(({ to }) => to),
      );
      if (loss !== null) this.#start(loss, Math.ceil(this.#timeoutUs / 32));
    }
    return this.#start(action, forUs).effect;
  }

  #start(
    action: FaultAction,
    forUs: number | null,
    delayUs = 0,
  ): { id: string; effect: EffectCounter } {
    this.#faults += 1;
    const fault = this.#options.adapt({
      id: `aimed${this.#faults}`,
      start: { when: { kind: 'event', event: this.#event }, delayUs },
      end: forUs === null ? null : { forUs },
      action,
    });
    return { id: fault.id, effect: this.#injector.start(fault, delayUs) };
  }
}

/** The first step of each kind after a disturbance may act on a wrong state. */
function weighFollowUp(step: Step, { seen, isCrash, endUs }: Disturbance, nowUs: number): number {
  // While the fault lasts, only further work can meet the work that waits.
  if (nowUs < endUs) return step.changesFiles ? 0.8 : step.opensWork ? 0.3 : 0;
  if (seen.has(step.kind)) return 0;
  seen.add(step.kind);
  // The first write after a recovery builds on what the crash has left.
  if (isCrash) return step.changesFiles ? 0.8 : step.hasMark ? 0.3 : 0.03;
  return seen.size === 1 || step.changesFiles || step.hasMark ? 0.4 : 0.15;
}
