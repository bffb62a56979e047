import type {
  EndedRun,
  InvariantViolation,
  ProtocolDefinition,
} from '../protocols/kit/protocol.ts';
import { nodeNamesOf } from '../scenario/compile/node-source.ts';
import { nodesProtocol, RuleWatch } from '../scenario/spec/own-simulation.ts';
import type { Rule } from '../scenario/spec/rules.ts';
import { SERVICE_INVARIANTS } from '../scenario/checks/services/service-watch.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';

/** The property that a test's own expectations are, once its run is over. */
export const EXPECTATIONS = 'expectations';

/** Who stands behind the runs of a test's nodes. */
export interface TestRun {
  readonly world: SimWorld;
  /** What the test says of a run whose rules all held; empty: it is content, or speaks for itself. */
  end(run: EndedRun): readonly InvariantViolation[];
}

/**
 * The nodes of a test as a protocol: what they do is judged by the rules of its body. `rules`: their names; `begin` is called
 * for each run.
 */
export function testProtocol(
  { name, options }: DeclaredTest,
  rules: readonly string[],
  begin: (seed: string) => TestRun,
): ProtocolDefinition<unknown, RuleWatch> {
  const { nodes, watched, model, promises } = options;
  const names = nodeNamesOf(nodes);
  const runs = new WeakMap<RuleWatch, TestRun>();
  return {
    ...nodesProtocol({
      name,
      nodes,
      ...(model === undefined ? {} : { model }),
      ...(promises === undefined ? {} : { promises }),
      ...(watched === undefined ? {} : { watched }),
    }),
    invariants: [
      ...rules.map((rule) => ({ name: rule, statement: rule, source: name })),
      // By its body the test sees the end of a run as any other rule.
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
    ...(model === undefined && 'services' in options
      ? {
          withoutModel: (watch) =>
            watch !== null && runs.get(watch)!.world.hasReadHistory ? 'note' : 'infer',
        }
      : {}),
    createMonitor: (_servers, _config, _nameOf, report, nowUs, seed = '') => {
      const run = begin(seed);
      const { world } = run;
      // The body looks at the nodes first, then its rules are asked.
      const look: Rule = (sim) => {
        world.look(sim);
        return true;
      };
      const watch = new RuleWatch(
        { always: { look, ...world.rules }, eventually: world.eventualRules },
        names,
        report,
        nowUs,
        watched,
      );
      runs.set(watch, run);
      return watch;
    },
    judgeEnd: (watch, ended) => {
      const wrong = watch.services?.atEndOf(ended) ?? [];
      return wrong.length > 0 ? wrong : runs.get(watch)!.end(ended);
    },
  };
}
