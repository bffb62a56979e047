import type { NodeProgram } from '../../sim/engine/env.ts';

/** The argument of a rule: the running programs and the true simulated time. */
export interface RunningSimulation {
  /** Virtual time in µs since the start, whatever the nodes' clocks say. */
  readonly nowUs: number;
  /** By name, in the order of the nodes. */
  readonly running: ReadonlyMap<string, NodeProgram>;
  /**
   * The running programs of this name, or of this name and a number: `c` means c1, c2, ... Of a class that is the object with its fields,
   * of a service its process, whose variables stay its own.
   */
  nodes<T extends NodeProgram = NodeProgram>(name: string): T[];
}

/**
 * A condition on the running nodes. It returns `true` if it holds, and otherwise `false` or a
 * message that explains the violation.
 */
export type Rule = (sim: RunningSimulation) => boolean | string;

/**
 * A set of rules, by name. A function is called once for each run, so its rules can keep state for
 * that run.
 *
 * @example
 * const always = () => {
 *   const leadersByTerm = new Map();
 *   return { 'one leader in each term': (sim) => checkLeaders(sim, leadersByTerm) };
 * };
 */
export type Rules = Readonly<Record<string, Rule>> | (() => Readonly<Record<string, Rule>>);
