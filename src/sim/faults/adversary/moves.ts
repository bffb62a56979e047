// Turns a tactic into faults. A tactic selects among the kinds that the run allows by their traits,
// so a new kind of fault needs no entry here.

import type { NodeId } from '../../engine/env.ts';
import type { RandomStream } from '../../engine/random.ts';
import type { FaultAction } from '../fault.ts';
import type { FaultWorld } from '../fault-world.ts';
import {
  affectsClients,
  NEMESIS_GENERATORS,
  PLAIN_POWER_LOSS,
  selectFaults,
  type NemesisKind,
} from '../nemesis-profile.ts';
import type { TargetSelector } from '../target-selector.ts';
import type { DueChange } from './file-changes.ts';

/** The timer with which a node offers work that is not due for a long time, such as a compaction. */
export const HOUSEKEEPING_TIMER = 'housekeeping';

const CLOCK_FAULTS = selectFaults(['changes-clock', 'hits-servers']);
const TOTAL_POWER_LOSS = selectFaults([...PLAIN_POWER_LOSS, 'hits-many']);

const TACTICS = {
  /** Messages arrive late, all at once. */
  hold: selectFaults(['holds-messages']),
  pause: selectFaults(['pauses', '!hits-leader']),
  /** Like `hold`, for all messages to the victim, whose open work must then wait. */
  stall: selectFaults(['holds-messages']),
  drop: selectFaults(['cuts-one-way']),
  /** Like `drop`, for all that the victim sends. It still hears the others. */
  mute: selectFaults(['cuts-one-way']),
  /** One type of message is lost on one link, while the other work goes on. */
  block: selectFaults(['drops-messages']),
  /** What is in flight is lost, and both ends notice at once, so a retry follows. */
  reset: selectFaults(['resets-connections']),
  isolate: selectFaults(['isolates', '!hits-leader']),
  crash: selectFaults([
    'restarts',
    '!needs-disk',
    '!needs-offer',
    '!hits-leader',
    '!interrupts-recovery',
  ]),
  /** Like `crash`, but it always takes the page cache. */
  unplug: selectFaults([...PLAIN_POWER_LOSS, 'hits-one']),
  tear: selectFaults(['interrupts-write']),
  /** Writes are visible in the page cache, and none becomes durable. */
  'hold-sync': selectFaults(['blocks-fsync']),
  /** Only some calls fail, so that a retry seems to succeed. */
  'fail-sync': selectFaults(['fails-fsync']),
  any: selectFaults([]),
} as const;

export type Tactic = keyof typeof TACTICS;

/** The kinds that a tactic prefers. A crash of several nodes is costly, and aims at none of them. */
const FAVOURED: Partial<Record<Tactic, readonly [kinds: readonly NemesisKind[], ppm: number]>> = {
  crash: [selectFaults(['hits-one']), 600_000],
  tear: [selectFaults(['loses-unsynced-data']), 350_000],
};

/** How often a tactic hits one link instead of all, and what the victim sends instead of what it receives. */
const LINK_SHARES_PPM: Partial<Record<Tactic, readonly [oneLink: number, outgoing: number]>> = {
  stall: [0, 0],
  mute: [0, 1_000_000],
  block: [1_000_000, 1_000_000],
};

export interface Aim {
  readonly victim: NodeId;
  /** The node that the victim has just dealt with, if any. */
  readonly peer: NodeId | undefined;
  /** The type of message that the victim has just sent, if any. */
  readonly sentType: string | undefined;
  /** The file change at which `tear` strikes. */
  readonly change: DueChange | undefined;
  /** Replicas run the same code, so all of them may fail at the same step. */
  readonly hitsAll?: boolean;
}

export class Moves {
  readonly #world: FaultWorld;
  readonly #bag: readonly NemesisKind[];
  readonly #stream: RandomStream;

  /** @param bag The kinds that the run allows, each as many times as its weight. */
  constructor(world: FaultWorld, bag: readonly NemesisKind[], stream: RandomStream) {
    this.#world = world;
    this.#bag = bag;
    this.#stream = stream;
  }

  /** Returns null if the run allows no fault that fits. */
  draw(tactic: Tactic, aim: Aim): FaultAction | null {
    const stream = this.#stream;
    const { servers, clients } = this.#world;
    const isClient = clients.includes(aim.victim);
    const kinds = this.#bag.filter(
      (kind) => TACTICS[tactic].includes(kind) && (!isClient || affectsClients(kind)),
    );
    // Most moves on a server stay among the servers, but the links to its clients fail too.
    const amongServers = kinds.filter((kind) => !affectsClients(kind));
    const isToClient = aim.peer !== undefined && clients.includes(aim.peer);
    const staysAmong = amongServers.length > 0 && (!isToClient || stream.chance(900_000));
    if (kinds.length === 0) return null;
    const fitting = staysAmong ? amongServers : kinds;
    const [preferred = [], ppm = 0] = FAVOURED[tactic] ?? [];
    const favoured = fitting.filter((one) => preferred.includes(one));
    const kind = stream.pick(favoured.length > 0 && stream.chance(ppm) ? favoured : fitting);
    const drawn = NEMESIS_GENERATORS.get(kind)!.draw(stream);
    const action = tactic === 'fail-sync' ? { ...drawn, failPpm: 500_000 } : drawn;
    // A reset of a whole node would still deliver what it has sent.
    if (tactic === 'reset' && aim.peer !== undefined) {
      const [from, to] = [this.#select([aim.peer]), this.#select([aim.victim])];
      return { kind: 'reset-connection', from, to, which: 'all' };
    }
    if ('from' in action && 'to' in action) {
      const far = affectsClients(kind) && !isClient ? clients : servers;
      return this.#aimAtLinks(action, tactic, aim, far);
    }
    if (!('target' in action)) return action;
    const victim = affectsClients(kind) && !isClient ? aim.peer : aim.victim;
    const { target } = action;
    const isOne = target.kind === 'role' || ('count' in target && target.count === 1);
    if (!isOne || victim === undefined || clients.includes(victim) !== affectsClients(kind))
      return action;
    const nth = 'nth' in action && aim.change !== undefined && { nth: aim.change.nth };
    return { ...action, target: this.#select(aim.hitsAll === true ? servers : [victim]), ...nth };
  }

  allows(tactic: Tactic): boolean {
    return TACTICS[tactic].some((kind) => this.#bag.includes(kind));
  }

  /** Whether the run allows all servers to crash at once. */
  get mayHitAll(): boolean {
    return TOTAL_POWER_LOSS.some((kind) => this.#bag.includes(kind));
  }

  #aimAtLinks(action: FaultAction, tactic: Tactic, aim: Aim, pool: readonly NodeId[]): FaultAction {
    const stream = this.#stream;
    const others = pool.filter((node) => node !== aim.victim);
    if (others.length === 0) return action;
    const peer = others.find((node) => node === aim.peer) ?? stream.pick(others);
    const [oneLinkPpm, outgoingPpm] = LINK_SHARES_PPM[tactic] ?? [500_000, 500_000];
    const near = this.#select([aim.victim]);
    const far = this.#select(stream.chance(oneLinkPpm) ? [peer] : others);
    const ends = stream.chance(outgoingPpm) ? { from: near, to: far } : { from: far, to: near };
    const types = aim.sentType === undefined ? null : [aim.sentType];
    const loss = tactic === 'block' && { dropPpm: 1_000_000, types };
    return { ...action, ...ends, ...loss } as FaultAction;
  }

  /** Returns null unless the node offers housekeeping, and tolerates a timer that fires early. */
  findHousekeeping(node: NodeId): FaultAction | null {
    const { timers, isDown } = this.#world.simulation.hosts[node]!;
    if (isDown || timers.getRemainingUs(HOUSEKEEPING_TIMER) === Infinity) return null;
    if (!CLOCK_FAULTS.some((kind) => this.#bag.includes(kind))) return null;
    return { kind: 'fire-timer', target: this.#select([node]), timer: HOUSEKEEPING_TIMER };
  }

  /** Returns a cut that loses what a node has just sent to one of its peers, or to all. */
  drawLossOfSent(node: NodeId, peers: readonly NodeId[]): FaultAction | null {
    const { clients } = this.#world;
    const to = peers.filter((peer) =>
      this.#bag.includes(
        clients.includes(node) || clients.includes(peer) ? 'one-way-clients' : 'one-way',
      ),
    );
    if (to.length === 0) return null;
    const lost = this.#stream.chance(500_000) ? [this.#stream.pick(to)] : [...new Set(to)];
    return { kind: 'one-way', from: this.#select([node]), to: this.#select(lost) };
  }

  #select(nodes: readonly NodeId[]): TargetSelector {
    return { kind: 'nodes', names: nodes.map((node) => this.#world.simulation.nameOf(node)) };
  }
}
