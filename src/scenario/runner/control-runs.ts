import { BUG_ACTS } from '../model/property-names.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { RunOptions } from '../run/run-options.ts';
import type { Scenario } from '../model/scenario.ts';
import { withProperties } from '../run/run-metrics.ts';
import type { FollowUps } from '../run/follow-up.ts';
import type { World } from '../run/world.ts';

/**
 * Checks whether each planted bug of a passing run was triggered, and adds the `bug-acts` property.
 * It repeats the seed without the bug (a control run): the bug was triggered if the trace hashes
 * differ. A control run stops at the first differing checkpoint, so a bug that triggers early costs
 * little.
 * @param hash The hash at the end of the run, before the resilience checks continued it.
 */
export function* checkPlantedBugs(result: RunResult, options: RunOptions, hash: string): FollowUps {
  if (!needsControlRun(result, options)) return result;
  const { scenario, schedule } = result;
  const { seed, invariants = true, freeze = false } = options;
  const bugs = listBugs(result);
  const untriggered: string[] = [];
  for (const bug of bugs) {
    const others = bugs.filter((other) => other !== bug);
    const control = yield {
      scenario: { ...scenario, bug: others.length === 0 ? null : others.join('+') },
      options: { seed, invariants, freeze, schedule },
      isDecided: (world) => hasDiverged(world, result),
    };
    if (control!.simulation.trace.hash() === hash) untriggered.push(bug);
  }
  return withProperties(result, [...result.properties, createVerdict(scenario, untriggered)]);
}

function hasDiverged({ simulation }: World, { checkpoints }: RunResult): boolean {
  const seen = simulation.trace.checkpoints();
  const last = seen.at(-1);
  return last !== undefined && checkpoints[seen.length - 1]?.hash !== last.hash;
}

function createVerdict(scenario: Scenario, untriggered: readonly string[]): PropertyResult {
  return {
    name: BUG_ACTS,
    declared: scenario.declared[BUG_ACTS] ?? 'holds',
    verdict: untriggered.length === 0 ? 'holds' : 'vacuous',
    sentence:
      untriggered.length === 0
        ? ''
        : `the planted ${untriggered.length === 1 ? 'bug' : 'bugs'} ${untriggered.join(', ')} ${untriggered.length === 1 ? 'was' : 'were'} never triggered: the correct code produces an identical run.`,
    because: untriggered.map((id) => suggestTrigger(id, scenario)),
    operations: [],
    event: null,
    procedure: 'run without the bug',
  };
}

function listBugs({ scenario }: RunResult): string[] {
  return scenario.bug === null ? [] : scenario.bug.split('+');
}

/**
 * Returns false if a control run is unnecessary or unreliable: a violation already shows that the
 * bug was triggered, and a truncated run may end before the trigger.
 */
function needsControlRun(
  { scenario, properties, events }: RunResult,
  options: RunOptions,
): boolean {
  return (
    scenario.bug !== null &&
    (options.judgeBug ?? options.untilEvent === undefined) &&
    events < (options.untilEvent ?? Infinity) &&
    properties.every(({ verdict }) => verdict !== 'violated' && verdict !== 'inconclusive')
  );
}

function suggestTrigger(id: string, { subject, config }: Scenario): string {
  const obstacle = subject.findBugObstacle?.(id, config) ?? null;
  if (obstacle !== null)
    return `No fault can trigger ${id}: ${obstacle}. Change \`config:\`, or remove \`bug:\`.`;
  const settings = Object.entries(subject.bugs.find((bug) => bug.id === id)?.setup?.config ?? {})
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
    .join(', ');
  const advice = `Add the faults or operations that trigger ${id} (\`splitbrain mutants\` lists them), or remove \`bug:\`.`;
  if (settings === '') return advice;
  return `${advice} It may also need config: { ${subject.isBuiltIn ? settings : settings} }.`;
}
