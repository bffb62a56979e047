import type { Simulation } from '../../sim/engine/simulation.ts';
import { RandomStream } from '../../sim/engine/random.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import { NEMESIS_KINDS, type NemesisKind } from '../../sim/faults/nemesis-profile.ts';
import { generateSchedule } from '../../sim/faults/nemesis.ts';
import { findMissingTopology } from '../../sim/faults/required-topology.ts';
import type { Scenario } from '../scenario.ts';
import { displayName } from '../../util/aliases.ts';
import { omitSetupNodes } from '../lifecycle/supervision.ts';

/**
 * Returns the scenario's scheduled faults, followed by the random faults generated from the seed.
 */
export function createFaultSchedule(scenario: Scenario, simulation: Simulation): readonly Fault[] {
  const { faults: scheduled, nemesis, durationUs } = scenario;
  if (nemesis === null) return scheduled;
  // This stream is separate from the run's streams, so replaying the generated schedule gives the
  // same trace hash.
  const stream = new RandomStream(simulation.streams.seed, 'faults/nemesis/schedule');
  const { profile, fromUs, untilUs = Infinity } = nemesis;
  const omitted = omitImpossibleKinds(scenario, nemesis, simulation);
  const generated = generateSchedule(
    profile,
    fromUs,
    Math.min(untilUs, durationUs),
    stream,
    omitted,
  );
  if (scheduled.length === 0) return generated;
  const taken = new Set(scheduled.map((fault) => fault.id));
  return [
    ...scheduled,
    ...generated.map((fault) =>
      taken.has(fault.id) ? { ...fault, id: `drawn-${fault.id}` } : fault,
    ),
  ];
}

/**
 * Returns the kinds to leave out because they cannot act on the topology, and notes those that the
 * user will miss.
 */
function omitImpossibleKinds(
  { servers: allServers, clients, protocol, config }: Scenario,
  { profile, hasOwnWeights }: NonNullable<Scenario['nemesis']>,
  { limits }: Simulation,
): readonly NemesisKind[] {
  const servers = omitSetupNodes(protocol, allServers);
  const linked = servers.length + (protocol.asksItself === true ? clients.length : 0);
  const isIndependent = protocol.hasIndependentServers?.(config) ?? false;
  const size = { servers: servers.length, linked, isIndependent };
  const kinds = NEMESIS_KINDS.filter((kind) => (profile.weights[kind] ?? 0) > 0);
  const impossible = kinds.filter((kind) => findMissingTopology(kind, size) !== null);
  const hasNoOther = impossible.length === kinds.length;
  if (impossible.length > 0 && (hasNoOther || hasOwnWeights === true)) {
    const needs = impossible.map(
      (kind) => `${displayName(kind)} needs ${findMissingTopology(kind, size)!}`,
    );
    limits.note({
      kind: 'fault-cannot-act',
      message: `${hasNoOther ? 'None of the random faults can act on this topology' : 'Random faults that cannot act on this topology were skipped'}: ${needs.join(', ')}.`,
    });
  }
  // An empty schedule would meet every coverage goal, although no fault was tested.
  return hasNoOther ? [] : impossible;
}
