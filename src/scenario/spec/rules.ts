import type { NodeProgram } from '../../sim/engine/env.ts';

/** The argument of a rule: the running programs and the true simulated time. */
export interface RunningSimulation {
  /** The true virtual time in µs since the start, unaffected by clock faults. */
  readonly nowUs: number;
  /** The running programs by node name, in the order of the node ids. */
  readonly running: ReadonlyMap<string, NodeProgram>;
  /**
   * Returns the running programs with this name, or this name and a number: `c` matches c1, c2, ...
   * For a class, that is the instance. For a service, it is the process, whose variables are not
   * accessible.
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
