// Overview: Fault injection. A schedule is a list of faults, written in the scenario or generated
// from the seed by the nemesis (`nemesis.ts`). `FaultEngine` starts and ends each fault at a
// virtual time or when a trigger fires (`trigger-hub.ts`), and counts its effects. Each kind of
// fault is declared once under `kinds/`, in the format of `fault-definition.ts`.

import type { NodeId } from '../engine/env.ts';
import { FAULT_END, FAULT_START } from '../engine/event-kind.ts';
import { Adversary } from './adversary/adversary.ts';
import { AimedNemesis } from './aimed/aimed-nemesis.ts';
import type { AimOptions } from './aimed/strikes.ts';
import {
  FaultBegun,
  type Fault,
  type FaultReport,
  type Moment,
  type FaultAction,
} from './fault.ts';
import { isDynamicSelector, type TargetSelector } from './target-selector.ts';
import type { EffectCounter } from '../network/link.ts';
import { nameBusiestServer } from './replace-leader.ts';
import type { ActiveFault, FaultContext, TriggeringRequest } from './fault-definition.ts';
import { getFaultDefinition } from './fault-kinds.ts';
import { hasTrait, type EffectTrait } from './traits.ts';
import type { FaultWorld } from './fault-world.ts';
import { NodeHolds } from './holds.ts';
import type { TriggerHub } from './trigger-hub.ts';

/** Selects faults by what they did, where and when. @internal */
export interface FaultQuery {
  /** The fault has one of these. By default, any fault matches. */
  readonly traits?: readonly EffectTrait[];
  /** It hit one of these nodes or a link between them. Of a single node, any link counts. */
  readonly nodes?: readonly NodeId[];
  /** If it selects messages by type, it selects one of these. */
  readonly types?: readonly string[];
  /** It was active in this period, which by default ends now. */
  readonly sinceUs: number;
  readonly untilUs?: number;
}

interface RunningFault {
  readonly fault: Fault;
  readonly effect: EffectCounter;
  readonly details: FaultContext['details'];
  state: FaultReport['state'];
  startUs: number | null;
  startEvent: number | null;
  endUs: number | null;
  begun: ActiveFault | null;
  /** The time by which the fault has outlasted its scheduled end. */
  extendedUs: number;
  awaitedRole?: string;
}

/**
 * Executes a fault schedule, counts the effects of each fault, and heals all faults at the end.
 *
 * Call {@link prepare} before the nodes start and {@link arm} afterwards. That way a link that is cut
 * at time 0 blocks the first message, while a node that is killed at time 0 has already started.
 * @internal
 */
export class FaultEngine {
  readonly #world: FaultWorld;
  readonly #hub: TriggerHub;
  readonly #faults: RunningFault[];
  readonly #holds: NodeHolds = new NodeHolds();
  /** The time that faults have added with `extendPhase`. */
  #addedUs = 0;
  /** True once {@link heal} has been called. */
  healed = false;
  /** Number of active faults. */
  active = 0;
  /**
   * Faults that start later wait for {@link moveHorizon}. A replay therefore schedules them at the
   * same event as the run that drew them.
   */
  horizonUs = Infinity;
  /** Receives each fault that has started or ended before the heal, with its targets. */
  onChange:
    | ((edge: 'start' | 'end', action: FaultAction, nodes: readonly NodeId[]) => void)
    | null = null;

  constructor(world: FaultWorld, hub: TriggerHub, schedule: readonly Fault[]) {
    this.#world = world;
    this.#hub = hub;
    this.#faults = schedule.map(createPendingFault);
  }

  /** Schedules the backups that faults need, and the network faults that start at time 0. */
  prepare(): void {
    for (const { action } of this.#faults.map(({ fault }) => fault)) {
      const before = getFaultDefinition(action.kind).before?.(action);
      if (before !== undefined)
        this.at(before, before.label, () => {
          before.act(this.#world);
        });
    }
    this.#schedule(this.#faults.filter(({ fault }) => isInitialNetworkFault(fault)));
  }

  /** Schedules the faults that {@link prepare} did not schedule. */
  arm(): void {
    this.#schedule(this.#faults.filter(({ fault }) => !isInitialNetworkFault(fault)));
  }

  /**
   * Starts to draw aimed faults, and adds them to `schedule`. Call it right after {@link arm}. They
   * go to the front, because they fire before the other triggers, and must do so in a replay too.
   */
  aim(options: AimOptions, schedule: Fault[]): void {
    const { simulation } = this.#world;
    let count = 0;
    const Listener = options.hasEpisodes ? Adversary : AimedNemesis;
    this.#hub.listener = new Listener(this.#world, options, {
      start: (fault, delayUs) => {
        const running = createPendingFault(fault);
        schedule.splice(count, 0, fault);
        this.#faults.splice(count, 0, running);
        count += 1;
        simulation.control(simulation.nowUs + delayUs, `fault ${fault.id}`, () => {
          this.#begin(running);
        });
        return running.effect;
      },
      end: (ids, event) => {
        // In a replay, a fault waits for its end from the moment at which it starts.
        const ending = this.#faults
          .filter(({ fault, state }) => state === 'active' && ids.includes(fault.id))
          .sort((a, b) => a.startEvent! - b.startEvent!);
        const until = { when: { kind: 'event', event }, delayUs: 0 } as const;
        for (const running of this.healed ? [] : ending) {
          const { fault } = running;
          schedule[schedule.indexOf(fault)] = { ...fault, end: { until } };
          simulation.control(simulation.nowUs, `end of fault ${fault.id}`, () => {
            if (!this.healed) this.#end(running);
          });
        }
        return this.healed ? [...ids] : ending.map(({ fault }) => fault.id);
      },
    });
  }

  get hasLaterFaults(): boolean {
    return this.#faults.some((running) => this.#isLater(running));
  }

  moveHorizon(untilUs: number, added: readonly Fault[]): void {
    this.#faults.push(...added.map(createPendingFault));
    const later = this.#faults.filter((running) => this.#isLater(running));
    this.horizonUs = untilUs;
    this.#schedule(later);
  }

  #isLater({ fault: { start } }: RunningFault): boolean {
    return 'atUs' in start && start.atUs >= this.horizonUs;
  }

  #schedule(faults: readonly RunningFault[]): void {
    for (const running of faults.filter((one) => !this.#isLater(one)))
      this.at(running.fault.start, `fault ${running.fault.id}`, (request) => {
        this.#begin(running, request);
      });
  }

  /** Runs `action` as a separate event, at a given time or after a trigger. */
  at(moment: Moment, label: string, action: (request?: TriggeringRequest) => void): void {
    const { simulation } = this.#world;
    if ('atUs' in moment) {
      simulation.control(simulation.originUs + moment.atUs, label, action);
      return;
    }
    this.#hub.wait(moment.when, (request?: TriggeringRequest) => {
      // The event that fired the trigger has not finished yet, so the action gets its own event.
      simulation.control(simulation.nowUs + moment.delayUs, label, () => {
        action(request);
      });
    });
  }

  /** The time by which faults have extended the fault phase so far. */
  get extendedUs(): number {
    return this.#addedUs + this.#faults.reduce((us, { extendedUs }) => Math.max(us, extendedUs), 0);
  }

  /** Calls `action` once no fault extends the fault phase. Call it at the scheduled end of that. */
  afterExtensions(action: () => void): void {
    const { simulation } = this.#world;
    const dueUs = simulation.nowUs;
    for (const running of this.#faults) if (running.extendedUs === 0) this.#extend(running);
    const poll = (): void => {
      // A fault that is due in this very microsecond may still ask for more.
      const isOpen = this.#faults.some((one) => one.state === 'active' && one.extendedUs > 0);
      const endUs = dueUs + this.extendedUs + Number(isOpen);
      if (endUs > simulation.nowUs) simulation.control(endUs, 'heal', poll);
      else action();
    };
    poll();
  }

  /**
   * Ends every fault, restarts the nodes that faults held down, and prevents new faults from
   * starting.
   */
  heal(): void {
    this.healed = true;
    for (const running of this.#faults) this.#end(running);
  }

  /**
   * Heals only the given nodes, the links between them and the faults of clients' links, and starts
   * the `added` faults. All other faults are permanent: none starts or ends after this call.
   */
  healAmong(nodes: ReadonlySet<NodeId>, added: readonly Fault[]): void {
    this.healed = true;
    const { clients } = this.#world;
    for (const running of this.#faults) {
      if (running.state !== 'active') continue;
      // No quorum replaces a leader that only its clients cannot reach.
      const { links = [] } = running.begun ?? {};
      const hitsOnlyClients = links.every((link) => link.some((node) => clients.includes(node)));
      if (links.length > 0 && hitsOnlyClients) this.#end(running);
      else running.begun?.endAmong(nodes);
    }
    for (const fault of added) {
      const running = createPendingFault(fault);
      this.#faults.push(running);
      this.#start(running);
    }
  }

  /** Returns the kind of each fault that has had an effect. */
  listEffectiveKinds(): string[] {
    return this.#faults
      .filter(({ effect }) => effect.count > 0)
      .map(({ fault }) => fault.action.kind);
  }

  /** Returns whether a fault with this trait has started on the node. */
  hasHit(node: NodeId, trait: EffectTrait): boolean {
    return this.#faults.some(
      ({ fault, begun }) => begun?.targets.includes(node) === true && hasTrait(fault.action, trait),
    );
  }

  /** Returns the longest time to which a fault may extend this timer, or 0. */
  getExtendedTimerUs(timer: string): number {
    const limitsUs = this.#faults.map(({ fault: { action } }) =>
      action.kind === 'limit-timer' && action.timer === timer && action.atLeastUs !== undefined
        ? action.atMostUs
        : 0,
    );
    return Math.max(0, ...limitsUs);
  }

  /** Lists the faults that have had an effect and match the query. */
  list(query: FaultQuery): Pick<FaultReport, 'id' | 'kind'>[] {
    const { traits, nodes, types, sinceUs, untilUs = Infinity } = query;
    const hasHit = ({ targets, links }: ActiveFault): boolean => {
      if (nodes === undefined) return true;
      const isListed = (node: NodeId): boolean => nodes.includes(node);
      if (links === undefined) return targets.some(isListed);
      return links.some((link) => (nodes.length > 1 ? link.every(isListed) : link.some(isListed)));
    };
    const matches = this.#faults.filter(({ fault, begun, startUs, endUs }) => {
      if (begun === null || startUs! > untilUs) return false;
      if (startUs! < sinceUs && (endUs ?? Infinity) <= sinceUs) return false;
      const selected = 'types' in fault.action ? fault.action.types : null;
      if (types && selected?.length && !selected.some((type) => types.includes(type))) return false;
      return (traits?.some((trait) => hasTrait(fault.action, trait)) ?? true) && hasHit(begun);
    });
    const effective = matches.filter(({ effect }) => effect.count > 0);
    // A fault that finds its node down counts no effect, but keeps the node down.
    const found =
      effective.length > 0
        ? effective
        : matches.filter(({ fault }) => hasTrait(fault.action, 'restarts'));
    return found.map(({ fault }) => ({ id: fault.id, kind: fault.action.kind }));
  }

  /** Returns the nodes and links that each started fault has hit, by its id. @internal */
  listReach(): Map<string, Pick<ActiveFault, 'targets' | 'links'>> {
    return new Map(this.#faults.flatMap(({ fault, begun }) => (begun ? [[fault.id, begun]] : [])));
  }

  reports(): FaultReport[] {
    const hasNoRoles = this.#world.hasNoRoles?.() === true;
    return this.#faults.map(
      ({ fault, effect, details, state, startUs, startEvent, endUs, begun, awaitedRole }) => ({
        id: fault.id,
        kind: fault.action.kind,
        state,
        startUs,
        startEvent,
        endUs,
        targets: (begun?.targets ?? []).map((node: NodeId) => this.#world.simulation.nameOf(node)),
        effect: effect.count,
        ...this.#listReceivers(fault, begun),
        ...(effect.details === undefined ? {} : { words: effect.details }),
        ...details,
        ...(state === 'waiting' && awaitedRole !== undefined ? { awaitedRole } : {}),
        ...(hasNoRoles ? { hasNoRoles } : {}),
      }),
    );
  }

  #listReceivers({ action }: Fault, begun: ActiveFault | null): Pick<FaultReport, 'receivers'> {
    if (begun?.links === undefined || !('to' in action)) return {};
    if (typeof action.to === 'string' || !isDynamicSelector(action.to)) return {};
    const nodes = new Set(begun.links.map(([, to]) => to));
    return { receivers: [...nodes].map((node) => this.#world.simulation.nameOf(node)) };
  }

  #begin(running: RunningFault, request?: TriggeringRequest): void {
    if (this.healed || running.state !== 'waiting' || this.#waitForRole(running)) return;
    this.#start(running, request);
    const { fault } = running;
    if (fault.end === null) return;
    const { elapsedUs } = this.#world.simulation;
    const end: Moment =
      'forUs' in fault.end ? { atUs: elapsedUs + fault.end.forUs } : fault.end.until;
    this.at(end, `end of fault ${fault.id}`, () => {
      if (running.extendedUs > 0 || this.#extend(running)) return;
      const delayEnd = running.begun?.delayEnd;
      const endNow = (): void => {
        if (!this.healed) this.#end(running);
      };
      if (delayEnd === undefined || this.healed) endNow();
      else delayEnd(endNow);
    });
  }

  /** Keeps a fault that is due to end active for as long as it asks. Returns whether it did. */
  #extend(running: RunningFault): boolean {
    if (this.healed || running.state !== 'active') return false;
    const stepUs = running.begun?.extend?.(running.extendedUs) ?? 0;
    if (stepUs === 0) return false;
    running.extendedUs += stepUs;
    const atUs = this.#world.simulation.elapsedUs + stepUs;
    this.at({ atUs }, `end of fault ${running.fault.id}`, () => {
      if (!this.#extend(running) && !this.healed) this.#end(running);
    });
    return true;
  }

  /** Postpones a fault that targets a role which no client has, and returns whether it did. */
  #waitForRole(running: RunningFault): boolean {
    const role = this.#world.clientRole;
    const { id, action } = running.fault;
    if (role === undefined || !refersToRole(action, role.name) || role.find() !== undefined)
      return false;
    running.awaitedRole = role.name;
    const when = { kind: 'mark', mark: role.mark, node: null, where: {}, nth: 1 } as const;
    this.at({ when, delayUs: 0 }, `fault ${id}`, () => {
      this.#begin(running);
    });
    return true;
  }

  #complete(running: RunningFault): void {
    const { id, end } = running.fault;
    if (end !== null) return;
    this.at({ atUs: this.#world.simulation.elapsedUs }, `end of fault ${id}`, () => {
      if (!this.healed) this.#end(running);
    });
  }

  #start(running: RunningFault, request?: TriggeringRequest): void {
    const { simulation } = this.#world;
    const { fault, effect } = running;
    running.state = 'active';
    this.active += 1;
    running.startUs = simulation.elapsedUs;
    running.startEvent = simulation.trace.events;
    const row = new FaultBegun(
      this.#world.hasNoRoles?.() === true
        ? { ...fault, action: nameBusiestServer(fault.action) }
        : fault,
    );
    simulation.record(FAULT_START, -1, -1, 0, simulation.digester.ofString(fault.id), row);
    running.begun = getFaultDefinition(fault.action.kind).begin(fault.action, {
      world: this.#world,
      holds: this.#holds,
      effect,
      stream: simulation.streams.get(`faults/${fault.id}/target`),
      details: running.details,
      request: request ?? null,
      hasEnd: fault.end !== null,
      complete: () => {
        this.#complete(running);
      },
      extendPhase: (byUs) => {
        this.#addedUs += byUs;
      },
    });
    const { targets, links } = running.begun;
    row.resolve(
      targets.map((node) => simulation.nameOf(node)),
      links ?? [],
    );
    this.#hub.onFault(fault.id, 'start');
    if (!this.healed) this.onChange?.('start', fault.action, targets);
  }

  #end(running: RunningFault): void {
    if (running.state !== 'active') return;
    const { simulation } = this.#world;
    running.state = 'ended';
    this.active -= 1;
    running.endUs = simulation.elapsedUs;
    const { fault } = running;
    simulation.record(FAULT_END, -1, -1, 0, simulation.digester.ofString(fault.id), fault);
    running.begun?.end();
    this.#hub.onFault(fault.id, 'end');
    if (!this.healed) this.onChange?.('end', fault.action, running.begun!.targets);
  }
}

function isInitialNetworkFault({ start, action }: Fault): boolean {
  return (
    'atUs' in start &&
    start.atUs === 0 &&
    ['links', 'messages'].includes(getFaultDefinition(action.kind).on)
  );
}

function createPendingFault(fault: Fault): RunningFault {
  return {
    fault,
    effect: { count: 0 },
    details: {},
    state: 'waiting',
    startUs: null,
    startEvent: null,
    endUs: null,
    begun: null,
    extendedUs: 0,
  };
}

/** Returns whether one of the action's targets or groups selects a node by this role. */
function refersToRole(action: FaultAction, role: string): boolean {
  if (action.kind === 'partition') return action.groups.some((group) => group.includes(role));
  return Object.values(action).some((value: unknown) => {
    const selector = value as TargetSelector | null;
    return (selector?.kind === 'role' || selector?.kind === 'region') && selector.role === role;
  });
}
