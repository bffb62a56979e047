import { CONSISTENCIES } from '../../checker/index.ts';
import { getModel } from '../../protocols/index.ts';
import {
  describeWeakenings,
  listWeakenings,
  createStoreRun,
  formatMetric,
  getClientName,
  getOutcome,
  isStore,
  isUserInvariant,
  LINEARIZABLE,
  listMetricDefinitions,
  listPartitionedRequests,
  listRecordingNodes,
  measureClientImpact,
  NO_HUNG_REQUESTS,
  toFaultEntry,
  withClientNames,
  type PropertyResult,
  type RunResult,
  type FailureStory,
} from '../../scenario/index.ts';
import { writeScenario } from '../../search/index.ts';
import { collectLoad } from '../load/load-data.ts';
import { formatImpact } from '../text/impact-lines.ts';
import { isOurs } from '../text/node-fields.ts';
import { findCausalPast } from '../explain-protocols/find-past.ts';
import { formatRunForFile, selectReportedProperties } from '../text/run-text.ts';
import { collectFaults } from './fault-data.ts';
import { collectOperations } from './operation-data.ts';
import { collectOrders, listOmissions, collectModel } from './order-data.ts';
import type {
  ExperimentData,
  LockData,
  MetricData,
  Mismatch,
  NodeData,
  OperationData,
  OverrunData,
  RunData,
  RunHead,
} from './report-data.ts';
import { collectRows } from './row-columns.ts';
import type { RunProbe } from './run-probe.ts';
import type { RowLocations } from './source-locations.ts';
import { collectTransactions } from './transaction-data.ts';
import { findLockWaits } from '../trace/lock-waits.ts';
import { getPrimaryTimeline } from '../trace/primary-timeline.ts';
import { drawEvidence } from '../text/experiment-table.ts';

export interface CollectOptions {
  /** The command that reproduces the run. */
  readonly reproduce: string;
  readonly places?: RowLocations;
  readonly story?: FailureStory | null;
  readonly experiment?: ExperimentData | null;
  /** The command that shrinks the fault schedule. */
  readonly shrinkCommand?: string;
  /** It takes precedence over every verdict. */
  readonly mismatch?: Mismatch;
}

/**
 * Builds report data from a finished run. The run must have used trace level `full` and the probe.
 */
export function collectRun(result: RunResult, probe: RunProbe, options: CollectOptions): RunData {
  const { scenario, trace } = result;
  const { story = null, experiment = null } = options;
  const nodes: NodeData[] = [
    ...scenario.servers.map((name) => ({ name, kind: 'server' as const })),
    ...scenario.clients.map((name) => ({ name, kind: 'client' as const })),
  ];
  const { rows, payloads, dropped } = collectRows({ result }, options.places?.rows ?? []);
  const history = withClientNames(result.history, listRecordingNodes(scenario));
  const measured = isStore(scenario.subject);
  const operations = collectOperations(
    result.history,
    trace,
    (process) =>
      nodes.findIndex(({ name }) => name === getClientName(process, listRecordingNodes(scenario))),
    measured ? listPartitionedRequests(createStoreRun(result.world, result.history)) : new Map(),
    measured,
  );
  const { properties } = result;
  const [primary] = selectReportedProperties(properties, getOutcome(properties));
  const consistencyResult =
    primary !== undefined && isConsistency(primary)
      ? primary
      : properties.find(({ name }) => name === LINEARIZABLE);
  const core = consistencyResult?.verdict === 'violated' ? consistencyResult.operations : [];
  const { orders, culprit } = collectOrders(history, getModel(scenario.subject), core);
  const past = primary === undefined ? null : findCausalPast(result, probe, primary);
  const head: RunHead = {
    scenario: scenario.name,
    title: scenario.title,
    claim: scenario.claim.trim(),
    source: scenario.source,
    protocol: scenario.subject.name,
    namesNodes: isOurs(scenario),
    ...(Object.keys(dropped).length > 0 && { dropped }),
    bug: scenario.bug,
    seed: result.seed,
    hash: result.hash,
    outcome: options.mismatch?.kind ?? getOutcome(properties),
    events: result.events,
    virtualUs: result.virtualUs,
    ...(listWeakenings(result.scenario).length > 0 && {
      assumed: describeWeakenings(listWeakenings(result.scenario)),
    }),
    healUs: result.virtualUs >= result.world.healUs ? result.world.healUs : null,
    nodes,
    text: [
      ...(options.mismatch === undefined ? [] : [options.mismatch.text]),
      ...formatRunForFile(result, options.reproduce, story),
    ],
    reproduce: options.reproduce,
    properties: properties.map((property) =>
      withOpenOperations(drawEvidence(property), result, operations),
    ),
    told: primary === undefined ? -1 : properties.indexOf(primary),
    culprit: primary !== undefined && primary !== consistencyResult ? null : culprit,
    // An invariant or a hang is detected long after the requests that caused it.
    violationRow:
      story !== null && (isUserInvariant(primary!) || primary!.name === NO_HUNG_REQUESTS)
        ? (story.steps.findLast(({ kind }) => kind !== 'response') ?? story.steps[0]!).row
        : findViolationRow(result, primary, operations[culprit ?? -1]?.completeRow ?? -1),
    violationNodes:
      result.world.violations.find(({ invariant }) => invariant === primary?.name)?.nodes ?? [],
    ...(story === null ? {} : { story }),
    ...(past === null ? {} : { past }),
    ...(experiment === null ? {} : { experiment }),
    faults: collectFaults(result),
    primaries: getPrimaryTimeline(result) ?? undefined,
    operations,
    impact: collectImpact(result),
    clocks: probe.clocks,
    ...(probe.electionTimers.length > 0 && { electionTimers: probe.electionTimers }),
    model: collectModel(result.history, getModel(scenario.subject)),
    orders,
    transactions: collectTransactions(history),
    schedule: {
      yaml: result.schedule.length === 0 ? '' : formatScheduleYaml(result),
      shrunk: null,
      command: options.shrinkCommand ?? '',
    },
    messages: result.messages,
    looks: probe.looks,
    places: options.places?.names ?? [],
    left: listOmissions(history, getModel(scenario.subject)),
    rowsInRun: trace.rows,
    ...(scenario.workload?.arrivals === undefined ? {} : { isUnderLoad: true as const }),
    moments: result.world.required.moments.map(({ event, ...moment }) => ({
      row: trace.firstRowOf(event),
      ...moment,
    })),
    overruns: findLockOverruns(result),
    locks: collectLocks(result),
    bank: findBank(result),
    figures: collectMetrics(result),
    series: result.world.series(),
    load: collectLoad(result, probe.stations),
    system: probe.tiers?.collect(),
  };
  return { head, rows, payloads, states: probe.states() };
}

function collectImpact(result: RunResult): NonNullable<RunHead['impact']> {
  const { faults = [], withoutFault = [] } = measureClientImpact(result) ?? {};
  const outages = [...faults.flatMap(({ clients }) => clients), ...withoutFault]
    .filter((one) => one.status === 'unavailable')
    .map(({ startUs, durationUs }) => [startUs, startUs + durationUs] as const);
  return { text: formatImpact(result, false, Infinity).map((line) => line.trim()), outages };
}

function findBank({ scenario: { config, subject } }: RunResult): RunHead['bank'] {
  const { balance, stock } = Object(config) as Readonly<Record<string, unknown>>;
  const isBank =
    subject.operations.includes('transfer') &&
    typeof balance === 'number' &&
    typeof stock === 'number';
  return isBank ? { balance, stock } : undefined;
}

function collectLocks({ world, trace }: RunResult): LockData | undefined {
  const timeline = world.lockTimeline();
  return timeline === null
    ? undefined
    : { ...timeline, waits: findLockWaits(trace, timeline.holds) };
}

function findLockOverruns({ world, virtualUs }: RunResult): OverrunData[] {
  const { holds = [] } = world.lockTimeline() ?? {};
  return holds
    .map(({ client, grantEndUs, beliefEndUs }) => ({
      node: client,
      fromUs: grantEndUs ?? Infinity,
      toUs: beliefEndUs ?? virtualUs,
    }))
    .filter(({ fromUs, toUs }) => fromUs < toUs);
}

function collectMetrics({ figures, scenario }: RunResult): MetricData[] {
  const table = listMetricDefinitions(
    scenario.subject,
    scenario.servers,
    scenario.workload?.keyNames,
  );
  return figures.map((metric) => ({
    name: metric.name,
    value: formatMetric(metric),
    sentence: table.find(({ name }) => name === metric.name)?.sentence ?? '',
    facts: table.find(({ name }) => name === metric.name)?.facts,
    isRequired: Object.hasOwn(scenario.required.figures, metric.name),
  }));
}

/**
 * Adds to an invariant violation the operations that the affected clients had in flight, so that
 * the initial view includes their start.
 */
function withOpenOperations(
  property: PropertyResult,
  { world }: RunResult,
  operations: readonly OperationData[],
): PropertyResult {
  const seen = world.violations.find(({ invariant }) => invariant === property.name);
  if (seen === undefined || property.operations.length > 0) return property;
  const open = operations.filter(
    ({ node, invokeUs, completeUs }) =>
      seen.nodes.includes(node) &&
      invokeUs !== null &&
      invokeUs <= seen.timeUs &&
      (completeUs === null || completeUs >= seen.timeUs),
  );
  return { ...property, operations: open.map(({ index }) => index) };
}

function formatScheduleYaml({ schedule }: RunResult): string {
  return writeScenario({ faults: schedule.map(toFaultEntry) });
}

function isConsistency({ name }: PropertyResult): boolean {
  return (CONSISTENCIES as readonly string[]).includes(name);
}

/** Returns the row at which the report opens, or -1 if nothing was violated. */
function findViolationRow(
  { trace }: RunResult,
  primary: PropertyResult | undefined,
  culpritRow: number,
): number {
  if (primary === undefined || primary.verdict === 'holds') return -1;
  if (isConsistency(primary) && culpritRow >= 0) return culpritRow;
  if (primary.event === null) return -1;
  let row = Math.min(trace.firstRowOf(primary.event), trace.rows - 1);
  while (row > 0 && trace.row(row).timeUs > (primary.occurredUs ?? Infinity)) row -= 1;
  return trace.firstRowOf(trace.row(row).event);
}
