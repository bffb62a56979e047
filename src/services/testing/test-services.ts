import type { EndedRun, InvariantViolation } from '../../protocols/index.ts';
import { listNodeNames, type Rule, type RunSubject } from '../../scenario/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';
import { createServicesSubject } from '../define/services-subject.ts';
import { RuleMonitor } from '../checks/rule-monitor.ts';
import { SERVICE_INVARIANTS } from '../checks/service-monitor.ts';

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
): RunSubject<RuleMonitor> {
  const { nodes, watched, plan, model, consistency, programs = [], clusters = [] } = options;
  const { hasCalendar, httpMocks, ownNodes, replicaGroups = [] } = options;
  const names = listNodeNames(nodes);
  const runs = new WeakMap<RuleMonitor, TestRun>();
  const unfinished = new WeakSet<RuleMonitor>();
  return {
    ...createServicesSubject({
      name,
      nodes,
      model,
      consistency,
      watched,
      plan,
      programs,
      clusters,
      replicaGroups,
      hasCalendar,
      variables: options.variables,
      ownNodes,
      httpMocks,
    }),
    isTest: true,
    ownProperties: [...rules, ...(consistency ?? [])],
    isCutShort: (watch, invariant) => invariant === EXPECTATIONS && unfinished.has(watch),
    invariants: [
      ...rules.map((rule) => ({ name: rule, statement: rule, source: name })),
      // The service checks run at the end of the run, and are reported like any other rule.
      ...(watched === undefined
        ? []
        : SERVICE_INVARIANTS.map(({ name: rule, statement, source }) => ({
            name: rule,
            statement,
            source,
          }))),
      {
        name: EXPECTATIONS,
        statement: 'The assertions in the test body pass.',
        source: name,
        atEnd: true,
      },
    ],
    ...(model === undefined && {
      withoutModel: (watch) =>
        watch !== null && runs.get(watch)!.world.hasCheckedHistory ? 'note' : 'infer',
    }),
    createMonitor: (_servers, _config, _nameOf, report, nowUs, seed = '') => {
      const run = begin(seed);
      const { world } = run;
      // The first rule is a hook that updates `sim` before the body's rules are checked.
      const look: Rule = (sim) => {
        world.look(sim);
        return true;
      };
      const watch = new RuleMonitor(
        { always: { look, ...world.rules }, eventually: world.eventualRules },
        names,
        report,
        nowUs,
        watched,
        plan?.setupNodes,
      );
      watch.goals = world.goals;
      runs.set(watch, run);
      return watch;
    },
    checkRun: (watch, ended) => {
      const violations = watch.services?.checkEndOfTest(ended) ?? [];
      // In a runner, `sim.run()` throws after a failure, so the rest of the body does not run.
      if (ended.runsToEnd === true || violations.length + ended.failures.length === 0)
        return [...violations, ...runs.get(watch)!.end({ ...ended, failures: [] })];
      unfinished.add(watch);
      return violations;
    },
  };
}
