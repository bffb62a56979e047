import type { RunResult } from '../../scenario/index.ts';
import {
  getFaultDefinition,
  Kind,
  nameBusiestServer,
  type Cuts,
  type Fault,
  type FaultBegun,
  type FaultReport,
} from '../../sim/index.ts';
import {
  createActionFact,
  describeStartedFault,
  describeFaultExactly,
  describeFault,
  describeOutcome,
  describeTotalEffect,
} from '../text/describe-fault.ts';
import { factText } from '../../util/index.ts';
import type { FaultData } from './report-data.ts';

/** A fault's label in the diagram names its targets if there are at most this many. */
const MAX_LABELED_TARGETS = 2;

/** Returns each fault of the run's schedule with its actual start, end, targets and effect. */
export function collectFaults({ schedule, faults, trace, scenario }: RunResult): FaultData[] {
  const names = [...scenario.servers, ...scenario.clients];
  const edges = findFaultEdges(trace);
  const reports = new Map(faults.map((report) => [report.id, report]));
  return schedule.map((fault): FaultData => {
    const report = reports.get(fault.id);
    const targets = (report?.targets ?? []).map((name) => names.indexOf(name));
    const begun = report !== undefined && report.startUs !== null;
    const links = listBrokenLinks(report, names) ?? edges.links.get(fault.id) ?? [];
    const shown =
      report?.hasNoRoles === true ? { ...fault, action: nameBusiestServer(fault.action) } : fault;
    const text = begun
      ? describeStartedFault({ fault: shown, targets: report.targets }, ' · ')
      : describeFault(shown, ' · ');
    const actionFact = createActionFact(shown.action, begun ? { resolved: report } : {});
    const effect = report?.effect ?? 0;
    return {
      id: fault.id,
      kind: fault.action.kind,
      text,
      action: factText(actionFact),
      actionFact,
      planned: describeFaultExactly(fault),
      label: formatLabel(fault, report?.targets ?? []),
      startUs: begun ? report.startUs : null,
      endUs: begun ? report.endUs : null,
      startRow: edges.start.get(fault.id) ?? -1,
      endRow: edges.end.get(fault.id) ?? -1,
      targets,
      links,
      sides:
        getFaultDefinition(fault.action.kind).on === 'links'
          ? findPartitionSides(links, targets)
          : [],
      effect,
      effectText: effect === 0 ? 'no effect' : describeEffect(fault, report!),
    };
  });
}

function listBrokenLinks(
  report: FaultReport | undefined,
  names: readonly string[],
): Cuts | undefined {
  return report?.connections?.flatMap(({ from, to }) => {
    const [client, server] = [names.indexOf(from), names.indexOf(to)];
    return [[client, server] as const, [server, client] as const];
  });
}

/** A count says too little if the fault knows which request or process it hit. */
function describeEffect({ action }: Fault, report: FaultReport): string {
  return (report.words ?? report.shutdowns) === undefined
    ? describeTotalEffect(action.kind, report.effect)
    : describeOutcome(action, report);
}

function formatLabel({ id, action }: Fault, targets: readonly string[]): string {
  const names = targets.length <= MAX_LABELED_TARGETS ? targets.join(', ') : '';
  return `${id} (${`${action.kind} ${names}`.trimEnd()})`;
}

interface Edges {
  /** The rows at which each fault starts and ends, by fault id. */
  readonly start: ReadonlyMap<string, number>;
  readonly end: ReadonlyMap<string, number>;
  readonly links: ReadonlyMap<string, Cuts>;
}

function findFaultEdges(trace: RunResult['trace']): Edges {
  const start = new Map<string, number>();
  const links = new Map<string, Cuts>();
  const end = new Map<string, number>();
  for (let index = 0; index < trace.keptRows(); index += 1) {
    const { kind, payload } = trace.row(index);
    if (kind === Kind.FAULT_START) {
      const begun = payload as FaultBegun;
      start.set(begun.fault.id, index);
      links.set(begun.fault.id, begun.links);
    } else if (kind === Kind.FAULT_END) end.set((payload as Fault).id, index);
  }
  return { start, end, links };
}

/** Returns the sides of a partition, or an empty list if the cuts leave the nodes connected. */
function findPartitionSides(links: Cuts, targets: readonly number[]): number[][] {
  const cut = new Set(links.map(([from, to]) => `${from} ${to}`));
  const canReach = (a: number, b: number): boolean =>
    !cut.has(`${a} ${b}`) || !cut.has(`${b} ${a}`);
  const unassigned = new Set([...targets, ...links.flat()]);
  const sides: number[][] = [];
  for (const first of unassigned) {
    const side = [first];
    unassigned.delete(first);
    for (const node of side)
      for (const other of unassigned)
        if (canReach(node, other)) {
          side.push(other);
          unassigned.delete(other);
        }
    sides.push(side);
  }
  return sides.length > 1 ? sides : [];
}
