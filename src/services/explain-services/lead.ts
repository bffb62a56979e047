import { listFactValues } from '../../util/index.ts';
import {
  NO_EXCEPTIONS,
  NO_HUNG_REQUESTS,
  WORKERS_RECOVER,
  type PropertyResult,
  isReferenceTo,
  SERVICE_RECOVERS,
} from '../../scenario/index.ts';
import { SOCKET, type Call, type NodeId } from '../../sim/index.ts';
import { findOperationRows } from '../../report/trace/operation-rows.ts';
import {
  extractClues,
  isDistinctive,
  isIdentifier,
  mentions,
  mentionsInRequest,
  selectClues,
  type Clue,
} from './clues.ts';
import { findInvariantLead } from './invariant-lead.ts';
import { getEndEvent, hasFailed, isMessage, isUnanswered, type RunRecord } from './run-record.ts';
import { getRequestText } from '../../report/text/request-text.ts';

/** The starting point of a story: what the violation itself points to. */
export interface Lead {
  /** The calls that show the violation. */
  readonly calls: readonly Call[];
  /** They describe one thing: an id, or the columns of a row. */
  readonly clues: readonly Clue[];
  /** The services that misbehaved. Their last calls and log lines belong to the story. */
  readonly nodes: readonly NodeId[];
  /** Later events cannot be a cause. */
  readonly endEvent: number;
  /** The history operations of the violation, each with the calls that carried it out. */
  readonly operations?: ReadonlyMap<number, readonly Call[]>;
  /** The calls that returned a wrong value, which some earlier call wrote. */
  readonly reads: readonly Call[];
  /** The writes that the check examined directly, such as the requests to a mock. */
  readonly effects?: readonly Call[];
  /** A request that should have given the workers something to do. */
  readonly order?: Call;
  /** A service that was down for good when a wrong result was found. */
  readonly deadNode?: NodeId;
  /** The nodes have stopped taking work. */
  readonly isAboutWorkers?: boolean;
  /** The connection whose error ended the process. */
  readonly connection?: number;
}

const MAX_OPERATIONS = 4;
const MAX_LEAD_CALLS = 2;
const SOCKET_CALLS = ['read', 'write', 'connect', 'shutdown'];

export function findLead(run: RunRecord, property: PropertyResult): Lead {
  const lead = findOwnLead(run, property);
  const deadNode = lead.nodes.length === 0 ? findDeadService(run, lead.endEvent) : undefined;
  if (deadNode === undefined) return lead;
  const lastCalls =
    run.result.failures[0]?.node === deadNode
      ? leadFromException(run).calls.filter((call) => isMessage(call) || hasFailed(call))
      : [];
  // Once a service is down, every request to it fails, so one of them proves nothing.
  const isSpecific = lead.clues.length > 0 || lead.operations !== undefined;
  return { ...lead, deadNode, calls: [...(isSpecific ? lead.calls : []), ...lastCalls] };
}

/** Returns a service that went down for good before the event, if another property reports it. */
function findDeadService(run: RunRecord, endEvent: number): NodeId | undefined {
  const reported = run.result.properties
    .filter(({ name }) => name === NO_EXCEPTIONS || name === SERVICE_RECOVERS)
    .flatMap(({ nodes = [] }) => nodes);
  return [...run.activity.services.keys()].find(
    (node) =>
      reported.includes(run.nameOf(node)) &&
      run.isDown(node) &&
      run.processRows.every((row) => row.node !== node || row.event <= endEvent),
  );
}

function findOwnLead(run: RunRecord, property: PropertyResult): Lead {
  const endEvent = property.event ?? run.result.events;
  const nodes = run.simulation.hosts
    .filter(({ name }) => property.nodes?.includes(name) === true)
    .map(({ id }) => id);
  if (property.operations.length > 0) return leadFromOperations(run, property);
  if (property.name === NO_EXCEPTIONS) return leadFromException(run);
  if (property.name === NO_HUNG_REQUESTS) return leadFromHang(run, nodes, endEvent);
  const executions = property.evidence?.executions;
  if (executions !== undefined) return leadFromDuplicate(run, executions);
  const services = nodes.filter((node) => run.isService(node));
  if (services.length > 0) return leadFromServices(run, property, services, endEvent);
  return findInvariantLead(run, property, endEvent);
}

function leadFromOperations(run: RunRecord, { operations, anomaly }: PropertyResult): Lead {
  const { history, trace, events } = run.result;
  const rows = findOperationRows(trace);
  const parameters = listFactValues(anomaly ?? []);
  const named = operations.filter((index) => parameters.includes(`#${index}`));
  const shown = [...new Set([...named, ...operations.toReversed()])].slice(0, MAX_OPERATIONS);
  const callsByOperation = new Map<number, Call[]>();
  const wrongReads: Call[] = [];
  let endEvent = 0;
  for (const index of shown.sort((a, b) => a - b)) {
    const { node, invokeRow, completeRow } = rows[index]!;
    const { input, output } = history.operation(index);
    const first = trace.row(invokeRow).event;
    const last = completeRow < 0 ? events : trace.row(completeRow).event;
    const during = run.calls.filter(
      (call) =>
        call.from === node &&
        isMessage(call) &&
        call.sent.event >= first &&
        call.sent.event <= last &&
        // The client's next request may leave in the event that completes the operation.
        (call.sent.event < last || call.received?.event === last),
    );
    const own = during.filter(
      (call) => isScalar(input) && mentions(call, { value: String(input) }),
    );
    const calls = (own.length > 0 ? own : during).slice(0, MAX_LEAD_CALLS);
    callsByOperation.set(index, calls);
    if (input == null && !Array.isArray(output)) wrongReads.push(...calls);
    endEvent = Math.max(endEvent, last);
  }
  const recorded = operations
    .map((index) => history.operation(index))
    .flatMap(({ input, output }) => listStrings([input, output]));
  const values = parameters.flatMap((parameter) =>
    recorded.filter((value) => parameter.includes(JSON.stringify(value))),
  );
  const inputs = shown.map((index) => history.operation(index).input).filter(isScalar);
  const followed = wrongReads.length > 0 ? [] : [...values, ...inputs.map(String)];
  const clues = followed.filter(isDistinctive).map((value) => ({ value }));
  return {
    calls: [...callsByOperation.values()].flat(),
    clues: selectClues(run.calls, clues.slice(0, 1)),
    nodes: [],
    endEvent,
    operations: callsByOperation,
    reads: wrongReads.slice(-1),
  };
}

function listStrings(value: unknown): string[] {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(listStrings);
}

function isScalar(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}

function leadFromException(run: RunRecord): Lead {
  const { node, event, timeUs, error } = run.result.failures[0]!;
  const before = run.calls.filter(({ sent }) => sent.event <= event);
  if (run.isClient(node)) {
    const calls = listLastRequests(before.filter((call) => call.from === node && isMessage(call)));
    const clues = selectClues(run.calls, extractClues(error.message).filter(isIdentifier));
    const last = calls.slice(-1);
    return {
      calls: clues.length > 0 || last.some(hasFailed) ? last : calls,
      clues,
      nodes: [],
      endEvent: event,
      reads: last.filter((call) => !isUnanswered(call)),
    };
  }
  const connection = findFailedConnection(run, node, event, error);
  const own = before.filter(({ from }) => from === node);
  const used = before.filter((call) => call.connection === connection);
  const onConnection = [...new Set([...used.slice(0, 1), ...used.slice(-1)])];
  // An error can take a few turns of the event loop to escape.
  const isJustNow = ({ endedAt }: Call): boolean =>
    endedAt !== null && run.toElapsedUs(endedAt) === timeUs;
  const justEnded = own.filter(
    (call) => !call.isAbandoned && (getEndEvent(call) === event || isJustNow(call)),
  );
  const justRead = before.filter(({ to, read }) => to === node && read?.event === event);
  const inProgress = before.filter(
    (call) => call.to === node && call.kind === 'request' && isOpenAt(call, event),
  );
  const suspects = inProgress.filter((call) =>
    run.getChildren(call).some((child) => hasFailed(child) && !child.isAbandoned),
  );
  const direct = [...onConnection, ...justEnded, ...justRead];
  const others = suspects.length > 0 ? suspects : direct.length > 0 ? [] : inProgress;
  return {
    calls: [...direct.slice(0, MAX_LEAD_CALLS), ...others.slice(-MAX_LEAD_CALLS)],
    clues: findOwnClues(run, others.at(-1)),
    reads: [],
    nodes: [node],
    endEvent: event,
    ...(connection !== undefined && { connection }),
  };
}

function isOpenAt({ read, answered, endedAt }: Call, event: number): boolean {
  const closed = answered?.event ?? endedAt?.event ?? Infinity;
  return read !== null && read.event <= event && closed >= event;
}

/** Returns a client's last request, and the one before if the client sent them back to back. */
function listLastRequests(requests: readonly Call[]): Call[] {
  const [previous, last] = [requests.at(-2), requests.at(-1)];
  if (last === undefined) return [];
  const gapUs = last.sent.atUs - (previous?.received?.atUs ?? -Infinity);
  // The gap is at most the time for a new connection.
  const isChained = gapUs <= (last.received?.atUs ?? last.sent.atUs) - last.sent.atUs + 10_000;
  return previous !== undefined && isChained ? [previous, last] : [last];
}

/** Node.js names the system call of a socket error, but not the socket. */
function findFailedConnection(
  { result: { trace } }: RunRecord,
  node: NodeId,
  event: number,
  { syscall = '' }: NodeJS.ErrnoException,
): number | undefined {
  if (!SOCKET_CALLS.includes(syscall)) return undefined;
  const row = trace.row(trace.firstRowOf(event));
  return row.kind === SOCKET && row.node === node ? row.a : undefined;
}

function leadFromHang(run: RunRecord, nodes: readonly NodeId[], endEvent: number): Lead {
  const [from, to] = nodes.toSorted((a, b) => Number(run.isService(a)) - Number(run.isService(b)));
  const between = (call: Call): boolean =>
    (call.from === from && call.to === to) || (call.from === to && call.to === from);
  const unanswered = run.calls.filter(
    (call) => between(call) && call.protocol === 'http' && isUnanswered(call),
  );
  const hung = unanswered.find((call) => getEndEvent(call) >= endEvent) ?? unanswered.at(-1);
  const blamed = hung === undefined ? nodes : [hung.to];
  return {
    calls: hung === undefined ? [] : [hung],
    clues: findOwnClues(run, hung),
    reads: [],
    nodes: blamed.filter((node) => run.isService(node)),
    endEvent,
  };
}

/** A library may send a call long after the request, so that only the request's id links them. */
function findOwnClues(run: RunRecord, request: Call | undefined): Clue[] {
  if (request === undefined) return [];
  const requests = run.calls.filter(({ from, kind }) => run.isClient(from) && kind === 'request');
  const isUnique = (clue: Clue): boolean =>
    requests.every((other) => other === request || !mentionsInRequest(other, clue));
  return selectClues(
    run.calls,
    extractClues(getRequestText(request)).filter(isIdentifier).filter(isUnique),
  );
}

function leadFromDuplicate(
  run: RunRecord,
  [firstEvent, secondEvent]: readonly [number, number],
): Lead {
  const toMocks = run.calls.filter(
    (call) => isMessage(call) && run.activity.setup.mocks.includes(run.nameOf(call.to)),
  );
  // A response may also count as lost because it arrived after the caller had given up.
  const first = toMocks.findLast(
    (call) =>
      call.answered?.event === firstEvent ||
      (isUnanswered(call) && (call.delivered?.event ?? Infinity) <= firstEvent),
  );
  const isRetry = (call: Call): boolean =>
    call !== first && call.text === first?.text && call.body === first.body;
  const second = toMocks.findLast((call) => isRetry(call) && call.sent.event <= secondEvent);
  const calls = [first, second].filter((call) => call !== undefined);
  const clues = extractClues(first?.body ?? '').filter(isIdentifier);
  const endEvent = second?.received?.event ?? run.result.events;
  return { calls, clues: selectClues(run.calls, clues), reads: [], nodes: [], endEvent };
}

function leadFromServices(
  run: RunRecord,
  { name, evidence }: PropertyResult,
  nodes: readonly NodeId[],
  endEvent: number,
): Lead {
  const requests = run.calls.filter(
    ({ kind, from, to, sent }) =>
      kind === 'request' && sent.event <= endEvent && (nodes.includes(to) || nodes.includes(from)),
  );
  const failed = requests.filter((call) => nodes.includes(call.to) && hasFailed(call));
  const isNamed = (call: Call): boolean =>
    evidence?.calls?.some((quoted) => isReferenceTo(quoted, call)) === true;
  const named = [
    ...failed.filter((call) => getEndEvent(call) === endEvent),
    ...requests.filter(isNamed),
  ];
  const isAboutWorkers = name === WORKERS_RECOVER;
  const calls = named.length > 0 || isAboutWorkers ? named : failed.slice(-1);
  return {
    calls: calls.slice(0, MAX_LEAD_CALLS),
    clues: [],
    reads: [],
    nodes,
    endEvent,
    isAboutWorkers,
  };
}
