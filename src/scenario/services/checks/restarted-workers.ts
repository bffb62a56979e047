import { because, fact, renderViolation } from '../../../checker/index.ts';
import { createProperty } from '../../checks/check-result.ts';
import type { PropertyResult, RunResult } from '../../run/run-result.ts';
import { findFinalExit, ServiceActivity, type NodeExit } from '../activity/service-activity.ts';
import { SERVICE_RECOVERS } from './service-monitor.ts';
import type { World } from '../../run/world.ts';
import { formatDuration } from '../../spec/units.ts';
import { quoteLogLine } from '../activity/service-notes.ts';
import type { FollowUps } from '../../run/follow-up.ts';
import { withProperties } from '../../run/run-metrics.ts';

// A worker has no port that shows whether it recovered. If it exits after a restart, it has either
// failed to recover or it is a script that has finished. Only a run without faults can tell which.

/** Lists the services that a fault took down and that exited after their restart. */
export function listExitsAfterRestart({ world, properties, failures }: RunResult): NodeExit[] {
  const activity = ServiceActivity.find(world.simulation);
  const property = properties.find(({ name }) => name === SERVICE_RECOVERS);
  if (activity === null || property?.verdict !== 'holds' || property.notJudged !== undefined)
    return [];
  const services = [...activity.services].filter(([id]) => !activity.expectsExit(id));
  const exits = activity.listExits(new Map(services));
  return exits.filter(
    (exit) =>
      exit.isFinal &&
      exit.isRestartedByPolicy !== true &&
      exit.isAfterRestart &&
      exits.every((other) => other === exit || other.node !== exit.node) &&
      failures.every(({ node }) => world.simulation.nameOf(node) !== exit.node),
  );
}

/** Fails `service-recovers` if one of these services survives the run without faults. */
export function* checkExitsAfterRestart(
  result: RunResult,
  exits: readonly NodeExit[],
  runWithoutFaults: () => FollowUps<World | null>,
): FollowUps {
  const faultFree = exits.length === 0 ? null : yield* runWithoutFaults();
  const violation = faultFree && findViolation(exits, faultFree);
  if (violation === null) return result;
  return withProperties(
    result,
    result.properties.map((old) => (old.name === violation.name ? violation : old)),
  );
}

function findViolation(
  exits: readonly NodeExit[],
  { simulation, scenario }: World,
): PropertyResult | null {
  if (simulation.elapsedUs < scenario.durationUs) return null;
  const survivors = [...ServiceActivity.find(simulation)!.services.values()]
    .filter((service) => findFinalExit(service) === undefined)
    .map(({ machine }) => machine.host.name);
  const exit = exits.find(({ node }) => survivors.includes(node));
  if (exit === undefined) return null;
  const { node, code, event, atUs, lastLogLine } = exit;
  const anomaly = fact`${node} exited with code ${code} at ${formatDuration(atUs)}, after a fault restarted it.${quoteLogLine(lastLogLine)}`;
  const proof = because('without faults', fact`Without faults, ${node} runs until the end.`);
  return createProperty(
    SERVICE_RECOVERS,
    {
      verdict: 'violated',
      ...renderViolation({ ...anomaly, kind: SERVICE_RECOVERS }, [proof]),
      nodes: [node],
      event,
      procedure: 'run without faults',
    },
    scenario.declared[SERVICE_RECOVERS],
  );
}
