import type { InvariantViolation, ReportViolation } from '../../protocols/index.ts';
import type { NodeEnv, NodeId, NodeProgram } from '../../sim/index.ts';
import { ServiceMonitor, type MonitoredNodes } from '../checks/service-monitor.ts';
import { checkNodeName, findPrograms } from '../../scenario/model/node-source.ts';
import {
  assertSynchronous,
  checkRules,
  type Rule,
  type Rules,
  type RunningSimulation,
} from '../../scenario/spec/rules.ts';
import { getKernel } from '../lifecycle/service-runtime.ts';
import { describeValue } from '../../util/index.ts';

export interface RuleSet {
  readonly always?: Rules;
  readonly eventually?: Rules;
}

export function instantiateRules(rules: Rules = {}): Readonly<Record<string, Rule>> {
  return checkRules(typeof rules === 'function' ? rules() : rules);
}

/** A contract's hooks and reports receive its own monitor, which has no access to the simulation. */
const rulesByMonitor = new WeakMap<object, RuleMonitor>();

/** @param monitor The monitor of a subject that has passed through `withProcessChecks`. */
export function getRules(monitor: unknown): RuleMonitor {
  return monitor instanceof RuleMonitor ? monitor : rulesByMonitor.get(monitor as object)!;
}

/** Evaluates the rules of a simulation during one run. */
export class RuleMonitor implements RunningSimulation {
  /** The running programs by name, in the order of the node ids. */
  running: ReadonlyMap<string, NodeProgram> = new Map();
  /** The monitor of the service invariants, or null if there are no services. */
  readonly services: ServiceMonitor | null;
  /** Whether this run has satisfied each `sim.sometimes()` condition of a test. */
  goals?: ReadonlyMap<string, boolean> | undefined;
  #always: Readonly<Record<string, Rule>>;
  #eventually: Readonly<Record<string, Rule>>;
  /** Each node's program: null while it is down, and undefined before it first starts. */
  readonly #programs: Map<string, NodeProgram | null | undefined>;
  readonly #nameOf = new Map<NodeId, string>();
  readonly #report: ReportViolation;
  readonly #nowUs: () => number;
  /** Nodes such as jobs, which may not start in this run at all. */
  readonly #setupNodes: readonly string[];
  #healedUs = -1;
  /** Rules are evaluated only after every node has started once. */
  #allStarted = false;

  constructor(
    { always, eventually }: RuleSet,
    names: readonly string[],
    report: ReportViolation,
    nowUs: () => number,
    watched?: MonitoredNodes,
    setupNodes: readonly string[] = [],
  ) {
    this.#setupNodes = setupNodes;
    this.services = watched === undefined ? null : new ServiceMonitor(watched, report);
    this.#always = instantiateRules(always);
    this.#eventually = instantiateRules(eventually);
    this.#programs = new Map(names.map((name) => [name, undefined]));
    this.#report = report;
    this.#nowUs = nowUs;
  }

  /** Returns the monitor of the run: that of the contract if there is one, and otherwise this one. */
  attachTo(monitor: unknown): unknown {
    if (monitor === undefined) return this;
    rulesByMonitor.set(monitor as object, this);
    return monitor;
  }

  /** Adds the rules of a test body. Call it before the first event. */
  addRules({ always, eventually }: RuleSet): void {
    this.#always = { ...this.#always, ...instantiateRules(always) };
    this.#eventually = { ...this.#eventually, ...instantiateRules(eventually) };
  }

  get nowUs(): number {
    return this.#nowUs();
  }

  get hasEventualRules(): boolean {
    return Object.keys(this.#eventually).length > 0;
  }

  nodes<T extends NodeProgram = NodeProgram>(name: string): T[] {
    const programs = findPrograms<T>(this.running, name);
    if (programs.length === 0) checkNodeName('sim.nodes()', [...this.#programs.keys()], name);
    return programs;
  }

  onStart(env: NodeEnv, name: string, program: NodeProgram): void {
    const { id, nodeCount } = env;
    this.services?.onStart(env, getKernel(env));
    if (this.#setupNodes.includes(name)) return;
    this.#nameOf.set(id, name);
    this.#change(name, program);
    this.#allStarted = this.#nameOf.size === nodeCount - this.#setupNodes.length;
  }

  onCrash(node: NodeId): void {
    this.services?.onCrash(node);
    const name = this.#nameOf.get(node);
    if (name !== undefined) this.#change(name, null);
  }

  #change(name: string, program: NodeProgram | null): void {
    this.#programs.set(name, program);
    const running = [...this.#programs].filter(([, one]) => one !== null && one !== undefined);
    this.running = new Map(running as [string, NodeProgram][]);
  }

  check(): void {
    if (!this.#allStarted) return;
    for (const violation of this.#findViolations(this.#always)) this.#report(violation);
  }

  onHeal(): void {
    this.#healedUs = this.nowUs;
  }

  /** The list is empty until every node has been healed. */
  unfinished(): InvariantViolation[] {
    if (this.#healedUs < 0) return [];
    const serviceViolations = this.services?.unfinished(this.#healedUs) ?? [];
    if (!this.hasEventualRules) return serviceViolations;
    // Nodes that were down restart at the time of the heal, but after this check.
    const starting = this.nowUs === this.#healedUs && this.running.size < this.#nameOf.size;
    const broken = this.#findViolations(
      starting ? { 'all nodes run': () => 'some are starting' } : this.#eventually,
    );
    return [...broken, ...serviceViolations];
  }

  #findViolations(rules: Readonly<Record<string, Rule>>): InvariantViolation[] {
    return Object.entries(rules).flatMap(([invariant, rule]) => {
      const result = rule(this);
      if (result === true) return [];
      assertSynchronous(invariant, result);
      const sentence = typeof result === 'string' ? result : describeResult(invariant, result);
      return [{ invariant, sentence, because: [], nodes: [] }];
    });
  }
}

function describeResult(rule: string, result: unknown): string {
  const advice = result === false ? '' : '. A rule must return true if it holds';
  return `the rule "${rule}" returned ${describeValue(result)}${advice}`;
}
