// A liveness failure is the absence of an event, so its evidence is the state of each server.

import { CLIENT_WAIT } from './client-waits.ts';
import { because, fact, renderViolation, type Fact } from '../../checker/index.ts';
import { CONVERGENCE } from '../model/consistency-levels.ts';
import { BROKEN_ASSUMPTION } from '../monitors/delay-monitor.ts';
import type { World } from '../run/world.ts';
import type { CheckResult } from './check-result.ts';
import { LIVENESS, QUORUM_COMMITS } from '../model/property-names.ts';
import { findStoryteller } from './service-checks.ts';

/** The `kind` of a reason that describes one server. */
export const SERVER_STATE = 'state at the end';

/** A failure to converge cites two reads, or one read and two writes. */
const MAX_SOURCES = 3;

/** Adds the servers' states to the reasons, if the result is a violation of a liveness property. */
export function withServerStates(world: World, name: string, result: CheckResult): CheckResult {
  const { anomaly, reasons = [] } = result;
  if (anomaly === undefined || !isLivenessProperty(world, name)) return result;
  // The roles of servers do not explain why their values differ.
  const sources = name === CONVERGENCE ? listSources(world, result.operations ?? []) : [];
  if (sources.length > 0)
    return { ...result, ...renderViolation(anomaly, [...sources, ...reasons]) };
  const states = world.servers.map((node) =>
    because(
      SERVER_STATE,
      fact`Final state of ${world.simulation.nameOf(node)}: ${world.describe(node)}.`,
    ),
  );
  const leading = reasons.filter(({ kind }) => kind === BROKEN_ASSUMPTION || kind === CLIENT_WAIT);
  const others = reasons.filter((reason) => !leading.includes(reason));
  return { ...result, ...renderViolation(anomaly, [...leading, ...states, ...others]) };
}

function listSources(world: World, operations: readonly number[]): Fact[] {
  if (operations.length > MAX_SOURCES) return listFinalReads(world);
  return operations.flatMap((index) => {
    const server = world.askedServers.get(index);
    return server === undefined ? [] : because('server asked', fact`#${index} went to ${server}.`);
  });
}

function listFinalReads(world: World): Fact[] {
  const reads = world
    .buildHistory()
    .operations()
    .filter(({ f, status }) => f === 'read' && status === 'ok');
  return world.scenario.servers.flatMap((server) => {
    const read = reads.findLast(({ index }) => world.askedServers.get(index) === server);
    return read === undefined
      ? []
      : because(
          SERVER_STATE,
          fact`The last read at ${server} returned ${JSON.stringify(read.output)}.`,
        );
  });
}

function isLivenessProperty({ scenario, violations }: World, name: string): boolean {
  if (findStoryteller(scenario) !== undefined) return false;
  return (
    [LIVENESS, QUORUM_COMMITS, CONVERGENCE].includes(name) ||
    scenario.subject.invariants.some((one) => one.name === name && one.from !== undefined) ||
    violations.some(({ invariant, isOverdue }) => invariant === name && isOverdue === true)
  );
}
