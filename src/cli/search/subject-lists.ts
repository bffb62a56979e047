// The rows of `splitbrain list` that apply to the subject of one scenario.

import {
  BUILT_IN_PROPERTIES,
  CHECK_STATEMENTS,
  describeProperty,
  EXPERIMENT_CHECK_STATEMENTS,
  listCheckedLevels,
  listLinkedNodes,
  listMetricDefinitions,
  omitSetupNodes,
  listOmittedFaults,
  omitUntolerated,
  type Scenario,
} from '../../scenario/index.ts';
import { formatMetricUnit } from '../../report/index.ts';
import { PROTOCOL_KINDS } from '../../search/index.ts';
import {
  affectsClients,
  findMissingTopology,
  listWeightEntries,
  NEMESIS_GENERATORS,
  selectFaults,
  WEIGHT_NAMES,
  type NemesisKind,
  type WeightName,
} from '../../sim/index.ts';

/** A name and its description. */
export type Row = readonly [name: string, description: string];

export function describeWeight(name: WeightName): string {
  const entries = listWeightEntries(name);
  return entries.length > 1
    ? `${entries.join(', ')}, in equal shares`
    : NEMESIS_GENERATORS.get(entries[0]!)!.description;
}

/** Lists the faults that can act on the subject, and that its assumptions allow. */
export function listSubjectFaults({ subject, config, servers, clients, assumes }: Scenario): Row[] {
  const nodes = omitSetupNodes(subject, servers);
  const size = {
    servers: nodes.length,
    linked: listLinkedNodes(subject, nodes, clients).length,
    isIndependent: subject.hasIndependentServers?.(config) ?? false,
  };
  const offers: readonly string[] = subject.admin?.offers ?? [];
  const isOffered = (kind: NemesisKind): boolean =>
    offers.includes(NEMESIS_GENERATORS.get(kind)!.faultKind);
  const possible = [
    ...(subject.planner === undefined ? PROTOCOL_KINDS : selectFaults(['!needs-offer'])),
    ...(subject.searchSettings?.extraFaults ?? []),
    ...selectFaults(['needs-offer']).filter(isOffered),
  ].filter((kind) =>
    affectsClients(kind) ? clients.length > 0 : findMissingTopology(kind, size) === null,
  );
  const allowed = omitUntolerated(
    Object.fromEntries(possible.map((kind) => [kind, 1])),
    listOmittedFaults(subject, config, servers.length, assumes),
  );
  return WEIGHT_NAMES.filter((name) => listWeightEntries(name).every((one) => one in allowed)).map(
    (name) => [name, describeWeight(name)],
  );
}

export function listSubjectMetrics({ subject, capacity = {}, workload }: Scenario): Row[] {
  return listMetricDefinitions(subject, Object.keys(capacity), workload?.keyNames).map(
    ({ name, unit, sentence }) => [name, `${sentence} (${formatMetricUnit(unit)})`],
  );
}

/** Lists the subject's own properties, and then those of every run. */
export function listSubjectProperties(scenario: Scenario): Row[] {
  const { subject, checks = [], experimentChecks = [] } = scenario;
  const enabled = [...checks, ...experimentChecks];
  const rows: Row[] = [
    ...subject.invariants.map(({ name, statement }): Row => [name, statement]),
    ...Object.entries({ ...CHECK_STATEMENTS, ...EXPERIMENT_CHECK_STATEMENTS }).filter(([name]) =>
      enabled.includes(name),
    ),
    ...[
      ...listCheckedLevels(scenario),
      ...BUILT_IN_PROPERTIES.filter((name) => name !== 'linearizable'),
    ].map((name): Row => [name, describeProperty(name)]),
  ];
  return rows.filter(([name], index) => rows.findIndex(([other]) => other === name) === index);
}

export function listSubjectBugs({ subject }: Scenario): Row[] {
  return subject.bugs.map(({ id, mutation }) => [id, mutation]);
}
