import { because, fact, renderViolation } from '../../checker/index.ts';
import {
  combineViolations,
  createProperty,
  type CheckResult,
} from '../../scenario/checks/check-result.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import {
  findFinalExit,
  nameService,
  ServiceActivity,
  type NodeExit,
} from '../activity/service-activity.ts';
import type { World } from '../../scenario/run/world.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { quoteLogLine } from '../activity/service-notes.ts';
import type { FollowUps } from '../../scenario/run/follow-up.ts';
import { withProperties } from '../../scenario/run/run-metrics.ts';
import { EXITS } from '../../scenario/run/service-results.ts';
import { SERVICE_RECOVERS } from '../../scenario/model/property-names.ts';

// A worker has no port that shows whether it recovered. If it exits after a restart, it has either
// failed to recover or it is a script that has finished. Only a run without faults can tell which.

/** Lists the services that a fault took down and that exited after their restart. */
export function listExitsAfterRestart({ world, properties, failures }: RunResult): NodeExit[] {
  const activity = ServiceActivity.find(world.simulation);
  const property = properties.find(({ name }) => name === SERVICE_RECOVERS);
  const isDecided = property?.verdict === 'holds' || property?.verdict === 'violated';
  if (activity === null || !isDecided || property.notJudged !== undefined) return [];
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
  const found = faultFree === null ? [] : findViolations(exits, faultFree);
  if (found.length === 0) return result;
  const properties = result.properties.map((old) => {
    if (old.name !== SERVICE_RECOVERS) return old;
    const earlier = old.verdict === 'violated' ? [old, ...(old.further ?? [])] : [];
    return createProperty(old.name, combineViolations([...earlier, ...found]), old.declared);
  });
  return withProperties(result, properties);
}

function findViolations(
  exits: readonly NodeExit[],
  { simulation, scenario }: World,
): CheckResult[] {
  if (simulation.elapsedUs < scenario.durationUs) return [];
  const survivors = [...ServiceActivity.find(simulation)!.services.values()]
    .filter((service) => findFinalExit(service) === undefined)
    .map(({ machine }) => machine.host);
  return exits.flatMap((exit) => {
    const host = survivors.find(({ name }) => name === exit.node);
    return host === undefined ? [] : reportExit(exit, nameService(simulation, host.id));
  });
}

function reportExit(exit: NodeExit, service: string): CheckResult {
  const { node, code, event, atUs, lastLogLine } = exit;
  const anomaly = fact`${node} exited with code ${code} at ${formatDuration(atUs)}, after a fault restarted it.${quoteLogLine(lastLogLine)}`;
  const proof = because('without faults', fact`Without faults, ${node} runs until the end.`);
  return {
    verdict: 'violated',
    ...renderViolation({ ...anomaly, kind: SERVICE_RECOVERS }, [proof]),
    identity: { kind: EXITS, place: { service } },
    nodes: [node],
    event,
    procedure: 'run without faults',
  };
}
