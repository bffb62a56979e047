import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { isShipped } from '../../scenario/registry.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { Causality } from './causality.ts';
import type { Exploration } from './exploration.ts';

/** Undefined: the protocol tells its states, or nobody knows all that its monitor remembers. */
export function monitorMemoryOf({ protocol }: Scenario): ProtocolDefinition['monitorMemory'] {
  return isShipped(protocol) && protocol.states === undefined ? protocol.monitorMemory : undefined;
}

/** What nodes can learn from the monitor now. */
export function learnedFrom(monitor: unknown, { protocol }: Scenario): number {
  return monitor === null
    ? 0
    : ((protocol.states ?? protocol.monitorMemory)?.learned?.(monitor) ?? 0);
}

/** What all states of an exploration have in common. */
export class StateSpace {
  readonly exploration: Exploration;
  readonly scenario: Scenario;
  readonly servers: number;
  readonly nodes: number;
  readonly causality: Causality;
  /** States are what the protocol tells; else what nodes were given. */
  readonly isTold: boolean;
  /** What a step leads to follows from what its node was given and has learned, and from what the monitor remembers. */
  readonly learns: boolean;
  /** What is told of a server decides what it does next. */
  readonly isDecided: boolean;

  constructor(exploration: Exploration) {
    const { scenario, bounds } = exploration;
    const { states } = scenario.protocol;
    const isSymmetric = bounds.symmetry === 1;
    this.exploration = exploration;
    this.scenario = scenario;
    this.servers = scenario.servers.length;
    this.nodes = this.servers + scenario.clients.length;
    this.causality = new Causality(this.nodes, this.servers, isSymmetric);
    this.isTold = states !== undefined && !isSymmetric;
    this.learns = states?.learned !== undefined || monitorMemoryOf(scenario) !== undefined;
    this.isDecided = scenario.bug === null && states?.decides?.(scenario.config as never) === true;
  }
}
