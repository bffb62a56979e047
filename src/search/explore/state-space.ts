import type { Scenario, RunSubject } from '../../scenario/index.ts';
import { Causality } from './causality.ts';
import type { Exploration } from './exploration.ts';

/**
 * Returns undefined if the protocol exposes its states, or does not declare its monitor's state.
 */
export function getMonitorMemory({ subject }: Scenario): RunSubject['monitorState'] {
  return subject.isBuiltIn && subject.states === undefined ? subject.monitorState : undefined;
}

/** Returns the value that nodes can currently read from the monitor. */
export function readMonitorValue(monitor: unknown, { subject }: Scenario): number {
  return monitor === null ? 0 : ((subject.states ?? subject.monitorState)?.learned?.(monitor) ?? 0);
}

/** The settings that all states of an exploration share. */
export class StateSpace {
  readonly exploration: Exploration;
  readonly scenario: Scenario;
  readonly servers: number;
  readonly nodes: number;
  readonly causality: Causality;
  /** True if states are identified by what the protocol exposes, and not by the nodes' inputs. */
  readonly usesExposedStates: boolean;
  /**
   * True if a step's effects depend only on its node's inputs, the values read from the monitor,
   * and the monitor's state.
   */
  readonly isCacheable: boolean;
  /** True if a server's exposed state fully determines its next actions. */
  readonly isStateComplete: boolean;

  constructor(exploration: Exploration) {
    const { scenario, bounds } = exploration;
    const { states } = scenario.subject;
    const isSymmetric = bounds.symmetry === 1;
    this.exploration = exploration;
    this.scenario = scenario;
    this.servers = scenario.servers.length;
    this.nodes = this.servers + scenario.clients.length;
    this.causality = new Causality(this.nodes, this.servers, isSymmetric);
    this.usesExposedStates = states !== undefined && !isSymmetric;
    this.isCacheable = states?.learned !== undefined || getMonitorMemory(scenario) !== undefined;
    this.isStateComplete =
      scenario.bug === null && states?.decides?.(scenario.config as never) === true;
  }
}
