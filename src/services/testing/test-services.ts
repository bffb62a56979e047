import type { EndedRun, InvariantDefinition, InvariantViolation } from '../../protocols/index.ts';
import type { Rule, RunSubject } from '../../scenario/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';
import { createServicesSubject } from '../define/services-subject.ts';
import { getRules, type RuleMonitor } from '../checks/rule-monitor.ts';
import { defineRules } from '../define/process-checks.ts';
import { omit } from '../../util/index.ts';

/** The property that represents the assertions in a test body after `sim.run()`. */
export const EXPECTATIONS = 'expectations';

/** Connects one run of a test's nodes to the test body. */
export interface TestRun {
  readonly world: SimWorld;
  /**
   * Returns the body's failed assertions after a run. It is empty if they
   * passed, or if the body reports them itself.
   */
  end(run: EndedRun): readonly InvariantViolation[];
}

/**
 * Creates the subject of a test: its nodes, with invariants that are the body's rules.
 * @param rules The names of the rules.
 * @param begin Called at the start of each run.
 */
export function createTestServices(
  { name, options }: DeclaredTest,
  rules: readonly string[],
  begin: (seed: string) => TestRun,
): RunSubject {
  const { model, consistency } = options;
  // The rules of the options reach the run through `sim`.
  const services = createServicesSubject({
    ...omit(options, 'always', 'eventually', 'clients', 'shellNames'),
    name,
  });
  const subject: RunSubject<RuleMonitor> = {
    ...services,
    isTest: true,
    ownProperties: consistency ?? [],
    // The service checks also run at the end of a run without a liveness phase.
    invariants: services.invariants.map((invariant) => omit(invariant, 'from', 'atEnd')),
    ...(model === undefined && {
      withoutModel: (watch) =>
        watch !== null && runs.get(watch)!.world.hasCheckedHistory ? 'note' : 'infer',
    }),
    checkRun: (watch, ended) => watch.services?.checkEndOfTest(ended) ?? [],
  };
  return withTestBody(subject, defineRules(subject, name, rules, []), begin);
}

const runs = new WeakMap<RuleMonitor, TestRun>();

/** Adds the rules, the `sometimes` conditions and the assertions of a test body to a subject. */
export function withTestBody(
  subject: RunSubject,
  rules: readonly InvariantDefinition[],
  begin: (seed: string) => TestRun,
): RunSubject {
  const unfinished = new WeakSet<RuleMonitor>();
  return {
    listPending: (monitor) => getRules(monitor).unfinished(),
    ...subject,
    ownProperties: [...rules.map(({ name }) => name), ...(subject.ownProperties ?? [])],
    isCutShort: (monitor, invariant) =>
      invariant === EXPECTATIONS && unfinished.has(getRules(monitor)),
    invariants: [
      ...rules,
      ...subject.invariants,
      {
        name: EXPECTATIONS,
        statement: 'The assertions in the test body pass.',
        source: subject.name,
        atEnd: true,
      },
    ],
    createMonitor: (...args) => {
      const run = begin(args[5] ?? '');
      const { world } = run;
      // The first rule is a hook that updates `sim` before the body's rules are checked.
      const look: Rule = (sim) => {
        world.look(sim);
        return true;
      };
      const monitor = subject.createMonitor(...args);
      const watch = getRules(monitor);
      watch.addRules({ always: { look, ...world.rules }, eventually: world.eventualRules });
      watch.goals = world.goals;
      runs.set(watch, run);
      return monitor;
    },
    checkRun: (monitor, ended) => {
      const watch = getRules(monitor);
      const violations = subject.checkRun?.(monitor, ended) ?? [];
      // In a runner, `sim.run()` throws after a failure, so the rest of the body does not run.
      if (ended.runsToEnd === true || violations.length + ended.failures.length === 0)
        return [...violations, ...runs.get(watch)!.end({ ...ended, failures: [] })];
      unfinished.add(watch);
      return violations;
    },
  };
}
