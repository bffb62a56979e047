import { listFactValues, factText } from '../../util/index.ts';
import {
  describeResult as describeOperationResult,
  formatRequest,
  STATUS_NAMES,
} from '../../history/index.ts';
import { CRASH, getFaultDefinition, type Call, type NodeId, type Point } from '../../sim/index.ts';
import { describeOutcome } from '../../report/text/describe-fault.ts';
import { describeLoss } from '../../report/text/primary-lines.ts';
import type { FaultSpan } from '../../report/trace/fault-spans.ts';
import { findOperationRows } from '../../report/trace/operation-rows.ts';
import { formatSeconds } from '../../report/text/format.ts';
import { findFaultOfExit, getReport, isShutdown } from './call-faults.ts';
import { describePromotion, type Failovers } from './failovers.ts';
import type { Lead } from './lead.ts';
import {
  getEndEvent,
  getRoot,
  isUnanswered,
  type IndexedRow,
  type RunRecord,
} from './run-record.ts';
import type { Selection } from './select-calls.ts';
import type { StoryEvents } from './select-events.ts';
import { inOrder } from './slice.ts';
import { describeExit, describeResult, isQuery } from './step-text.ts';
import type { StoryStep } from '../../scenario/run/failure-story.ts';
import { describeRequest } from '../../report/text/request-text.ts';

/** A step before its time and the state of the nodes are filled in from its row. */
type Draft = Omit<StoryStep, 'timeUs' | 'event' | 'down' | 'nodes'> & {
  readonly nodes: readonly NodeId[];
};

/** A faster call stays on one row, even if other calls overlap it. */
const LONG_CALL_US = 50_000;
/** A fault on more nodes than this does not add them to the diagram. */
const MAX_NEW_TARGETS = 2;
const MAX_VALUE_LENGTH = 120;
const LETTERS = 'ABCDEFGHIJKLM';
const ERROR = { problem: 'error' } as const;
const LOST = { problem: 'lost' } as const;
const UNANSWERED = { problem: 'unanswered' } as const;

/** Orders the selected calls and events, and returns them with the nodes that take part. */
export function createSteps(
  run: RunRecord,
  lead: Lead,
  selection: Selection,
  { faults, processRows, fileChanges, failovers, logs }: StoryEvents,
): { readonly participants: string[]; readonly steps: StoryStep[] } {
  const { trace } = run.result;
  const events: Draft[] = [
    ...faults.map((span) => draftFault(run, span)),
    ...processRows.flatMap((row) => draftProcess(run, row, faults)),
    ...fileChanges.map(({ index, node, payload }): Draft => ({
      kind: 'file',
      row: index,
      nodes: [node],
      text: `${run.nameOf(node)} file: ${String(payload)}`,
    })),
    ...draftFailovers(run, failovers),
    ...logs.map(([first, ...rest]): Draft => ({
      kind: 'log',
      row: first!.row.index,
      nodes: [first!.row.node],
      text: first!.text,
      ...(rest.length > 0 && {
        repeats: { count: rest.length + 1, untilUs: rest.at(-1)!.row.timeUs },
      }),
    })),
    ...draftOperations(run, lead),
  ];
  const labelled = listOverlappingRequests(selection.calls);
  const calls = inOrder(selection.calls).flatMap((call) => {
    const letter = LETTERS[labelled.indexOf(getRoot(call))];
    const drafts = draftCall(run, call, lead, selection, events);
    return letter === undefined ? drafts : drafts.map((draft) => ({ ...draft, request: letter }));
  });
  const drafts = [...calls, ...events].sort((a, b) => a.row - b.row);
  const appearing = [...calls.toSorted((a, b) => a.row - b.row), ...events].flatMap(
    ({ kind, nodes }) => (kind === 'fault' && nodes.length > MAX_NEW_TARGETS ? [] : nodes),
  );
  const nodes = [...new Set(appearing)].sort(
    (a, b) =>
      getColumn(run, a, selection) - getColumn(run, b, selection) || (run.isClient(a) ? a - b : 0),
  );
  const toNames = (ids: readonly NodeId[]): string[] =>
    ids.filter((id) => nodes.includes(id)).map((id) => run.nameOf(id));
  const steps = drafts.map((draft): StoryStep => {
    const { event, timeUs } = trace.row(draft.row);
    // Only the outages that the story shows would make sense to a reader.
    const down = run.spans.nodes.filter(
      (span) =>
        processRows.some(({ index }) => index === span.startRow) &&
        (span.startRow <= draft.row || (draft.kind === 'fault' && span.startEvent === event)) &&
        (span.endEvent ?? Infinity) > event,
    );
    const names = toNames(draft.nodes);
    return { ...draft, timeUs, event, nodes: names, down: toNames(down.map(({ node }) => node)) };
  });
  return { participants: toNames(nodes), steps };
}

/** Returns the requests whose calls leave the same lifeline at the same time. */
function listOverlappingRequests(calls: readonly Call[]): Call[] {
  const requests = inOrder(
    calls.filter(({ parent }) => parent !== null && calls.includes(parent)).map(getRoot),
  );
  const overlap = (a: Call, b: Call): boolean =>
    a !== b && a.to === b.to && a.sent.event < getEndEvent(b) && b.sent.event < getEndEvent(a);
  return requests.filter((one) => requests.some((other) => overlap(one, other)));
}

/** Data flows from left to right: from clients through services and servers to workers and mocks. */
function getColumn(run: RunRecord, node: NodeId, { calls }: Selection): number {
  if (run.isClient(node)) return 0;
  if (!run.isService(node)) return run.activity.setup.mocks.includes(run.nameOf(node)) ? 4 : 2;
  const called = calls.filter(({ kind, to }) => kind === 'request' && run.isService(to));
  return called.length === 0 || called.some(({ to }) => to === node) ? 1 : 3;
}

/** A library ends a transaction on its own, so the line that began it is the one to look at. */
function findOrigin(run: RunRecord, call: Call): string[] {
  const { site, callers = [] } = call.transaction?.end === call ? call.transaction.calls[0]! : call;
  return site === null || run.isClient(call.from) ? [] : [site, ...callers.slice(0, 1)];
}

function draftCall(
  run: RunRecord,
  call: Call,
  { operations, endEvent }: Lead,
  { calls, repeats }: Selection,
  events: readonly Draft[],
): Draft[] {
  const { from, to, sent, delivered, answered, received, endedAt } = call;
  const origin = findOrigin(run, call);
  const operation = [...(operations ?? [])].find(([, own]) => own.includes(call))?.[0];
  const group = repeats.get(call);
  const request = {
    nodes: [from, to],
    text: describeRequest(call),
    ...(isQuery(call) && { isQuery: true }),
    ...(operation !== undefined && { operation }),
    ...(origin.length > 0 && { site: origin[0]!, origins: [origin] }),
    ...(group !== undefined && {
      repeats: { count: group.length, untilUs: run.toElapsedUs(group.at(-1)!.sent) },
    }),
  };
  const result = describeResult(run, call);
  const isError = call.response?.isError === true;
  const problem = isUnanswered(call) ? LOST : isError && ERROR;
  const sentRow = run.findRow(sent, call.connection);
  const end: Point | null = received ?? endedAt;
  const endRow = end === null ? Infinity : run.findRow(end);
  const isInside = (row: number): boolean => row > sentRow && row < endRow;
  const isLong = (end?.atUs ?? Infinity) - sent.atUs > LONG_CALL_US;
  const isSplit =
    call.expectsResponse &&
    group === undefined &&
    call.kind !== 'connect' &&
    (calls.some(({ parent }) => parent === call) ||
      (received !== null && events.some(({ kind, row }) => kind === 'fault' && isInside(row))) ||
      (isLong &&
        delivered !== null &&
        [...events.map(({ row }) => row), ...calls.map((other) => run.findRow(other.sent))].some(
          (row) => row > run.findRow(delivered) && isInside(row),
        )));
  if (!isSplit) {
    // Calls that overlap are listed in the order in which the server executed them.
    const executed = received === null || isLong ? null : answered;
    const lostRow = isLong || delivered === null ? sentRow : run.findRow(delivered);
    // A server pushes a published message before it responds to the publisher.
    const isPushed = calls.some((one) => one.kind === 'push' && one.sent.event === executed?.event);
    const row =
      executed === null ? lostRow : run.findRow(executed, isPushed ? undefined : call.connection);
    const outcome = problem === LOST && delivered !== null ? UNANSWERED : problem;
    const wait =
      received !== null && isLong ? ` (after ${formatSeconds(received.atUs - sent.atUs)})` : '';
    return [
      {
        kind: 'call',
        row,
        ...request,
        ...(result !== '' && { result: result + wait }),
        ...outcome,
      },
    ];
  }
  const lastRow = run.result.trace.firstRowOf(endEvent + 1) - 1;
  // An exit that ends the connection comes later in the same event.
  const closedRow = endedAt === null ? lastRow : run.result.trace.firstRowOf(endedAt.event + 1) - 1;
  const row = received === null ? Math.max(sentRow, Math.min(closedRow, lastRow)) : endRow;
  const tag = operation !== undefined && { operation };
  return [
    { kind: 'request', row: sentRow, ...request },
    { kind: 'response', row, nodes: [to, from], text: result, ...problem, ...tag },
  ];
}

function draftFault(run: RunRecord, span: FaultSpan): Draft {
  const { fault, startRow, startUs, endUs } = span;
  const report = getReport(run, span);
  const { takesDown = false, atOnce = false } = getFaultDefinition(fault.action.kind);
  const lasts = !takesDown && !atOnce && endUs !== null && endUs > startUs;
  const until = lasts && report.connections === undefined ? ` (until ${formatSeconds(endUs)})` : '';
  const exit = run.processRows.find(
    (row) => row.kind === CRASH && findFaultOfExit(run, row) === span,
  );
  // Some faults wait for a write or a busy connection before they strike.
  const struckUs = report.connections?.[0]?.atUs;
  const row =
    exit !== undefined && !isShutdown(span)
      ? exit.index
      : struckUs === undefined
        ? startRow
        : findRowAtTime(run, startRow, struckUs);
  return {
    kind: 'fault',
    row,
    nodes: run.simulation.hosts
      .filter(({ name }) => report.targets.includes(name))
      .map(({ id }) => id),
    text: `${fault.id}: ${describeOutcome(fault.action, report)}${until}`,
  };
}

function findRowAtTime({ result: { trace } }: RunRecord, firstRow: number, timeUs: number): number {
  let row = firstRow;
  while (row + 1 < trace.keptRows() && trace.row(row).timeUs < timeUs) row += 1;
  return row;
}

function draftProcess(run: RunRecord, row: IndexedRow, faults: readonly FaultSpan[]): Draft[] {
  const name = run.nameOf(row.node);
  const step = { kind: 'process', row: row.index, nodes: [row.node] } as const;
  if (row.kind !== CRASH) return [{ ...step, text: `${name} restarted` }];
  // The row of a kill already says that the process is gone.
  const fault = findFaultOfExit(run, row);
  if (fault !== undefined && !isShutdown(fault) && faults.includes(fault)) return [];
  return [{ ...step, text: `${name} ${describeExit(run, row)}`, problem: 'error' }];
}

function draftFailovers({ simulation }: RunRecord, { promotions, losses }: Failovers): Draft[] {
  const draft = (node: string, row: number, text: string): Draft => {
    const nodes = [simulation.hosts.findIndex(({ name }) => name === node)];
    return { kind: 'process', row, nodes, text };
  };
  return [
    ...promotions.map(({ tenure }) =>
      draft(tenure.node, tenure.startRow, describePromotion(tenure)),
    ),
    ...losses.map((loss) => ({ ...draft(loss.node, loss.row, describeLoss(loss)), ...ERROR })),
  ];
}

/** Shows the operations that a client recorded without sending anything. */
function draftOperations(run: RunRecord, { operations }: Lead): Draft[] {
  const { history, trace } = run.result;
  const silent = [...(operations ?? [])].filter(([, calls]) => calls.length === 0);
  const rows = silent.length === 0 ? [] : findOperationRows(trace);
  return silent.map(([index]) => {
    const operation = history.operation(index);
    const { node, invokeRow, completeRow } = rows[index]!;
    const status = STATUS_NAMES[history.columns.status[index]!]!;
    const result = describeOperationResult({ ...operation, status }, MAX_VALUE_LENGTH);
    return {
      kind: 'operation',
      row: Math.max(invokeRow, completeRow),
      nodes: [node],
      text: formatRequest(operation, MAX_VALUE_LENGTH),
      result: result.kind === 'value' ? listFactValues(result).join() : factText(result),
      operation: index,
    };
  });
}
