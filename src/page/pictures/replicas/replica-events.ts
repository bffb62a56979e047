import { isQuery, isSameJson } from '../../../history/index.ts';
import { countLeading } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { formatLatency } from '../load/load-format.ts';
import { t } from '../../texts/translate.ts';
import {
  findMedianLatencyUs,
  formatStored,
  getLatencyUs,
  listOperationsAt,
  listResultEvents,
  listWithResult,
  MAX_BARS,
} from '../history/operations.ts';
import type { PictureEvent } from '../live-picture.ts';
import { readRole } from '../load/node-role.ts';
import {
  countResults,
  findFirstFault,
  hasMeasuredReads,
  findResponder,
  listWorkload,
  readReplicas,
  type ReplicaState,
} from './replica-model.ts';
import { findCursorAt } from '../../model/cursor.ts';

/** The search for a write that reaches every replica is limited to this many writes and changes. */
const MAX_WRITES = 8;
const MAX_CHANGES = 60;

export function listReplicaEvents(run: OpenRun, endUs: number): PictureEvent[] {
  const { model } = run;
  const operations = listWorkload(run);
  const writes = listWithResult(operations, 'ok').filter(({ f }) => f === 'write');
  if (operations.length <= MAX_BARS)
    return [
      ...listResultEvents(model, operations),
      ...writes.flatMap((write) => findSpread(run, write)),
    ];
  const fault = findFirstFault(run);
  const affected = operations.filter(({ invokeUs }) => invokeUs! >= (fault?.startUs ?? 0));
  const firsts = (['stale', 'failed', 'unknown'] as const).flatMap((result) =>
    listWithResult(affected, result).slice(0, 1),
  );
  const lateUs = Math.round(
    0.1 * (fault?.startUs ?? 0) + 0.9 * Math.min(endUs, fault?.endUs ?? endUs),
  );
  return [
    ...followTypicalWrite(
      run,
      writes.filter(({ completeUs }) => completeUs! < (fault?.startUs ?? endUs)),
    ),
    ...listResultEvents(model, firsts).map((event) => ({ ...event, isEssential: true })),
    ...findSwitch(run),
    fault === undefined
      ? {
          kind: 'store-totals',
          timeUs: endUs,
          text: describeTotals(listOperationsAt(operations, findCursorAt(model, endUs))),
          isEssential: true,
        }
      : {
          kind: 'store-totals',
          timeUs: lateUs,
          text: describeFaultPeriod(run, lateUs),
          isEssential: true,
        },
  ];
}

/** Follows a write of about the median latency from its acknowledgement to the last replica. */
function followTypicalWrite(run: OpenRun, writes: readonly OperationData[]): PictureEvent[] {
  const medianUs = findMedianLatencyUs(writes) ?? 0;
  const typical = writes.filter(
    (write) => Math.abs(getLatencyUs(write) - medianUs) <= medianUs / 10,
  );
  const candidates = typical.slice(typical.length >> 2).slice(0, MAX_WRITES);
  const write =
    candidates.find((candidate) => findSpread(run, candidate).length > 0) ?? candidates[0];
  if (write === undefined) return [];
  const replicas = listStores(run, write.completeUs!);
  const logged = ` ${String(write.key)} ${JSON.stringify(write.input)}`;
  const text = t(
    '{client} writes {key} = {value}, which is acknowledged after {time}, when {count} of {total} replicas have received it.',
    {
      client: run.model.names[write.node]!,
      key: String(write.key),
      value: formatStored(write.input),
      time: formatLatency(getLatencyUs(write)),
      count: replicas.filter(
        (replica) =>
          showsWrite(replica, write) || replica.log.some((entry) => entry.endsWith(logged)),
      ).length,
      total: replicas.length,
    },
  );
  // A lag that no client observes is no inconsistency window.
  const hasWindow = listWithResult(run.model.data.head.operations, 'stale').length > 0;
  return [
    { kind: 'typical-write', timeUs: write.completeUs!, row: write.completeRow, text },
    ...(hasWindow ? findSpread(run, write) : []),
  ];
}

function listStores(run: OpenRun, timeUs: number): ReplicaState[] {
  return readReplicas(run, findCursorAt(run.model, timeUs)).filter(({ role }) => role !== 'master');
}

function showsWrite({ values }: ReplicaState, { key, input }: OperationData): boolean {
  return isSameJson(values?.[String(key)] ?? null, input);
}

/** Finds the end of a write's inconsistency window, if it has one. */
function findSpread(run: OpenRun, write: OperationData): PictureEvent[] {
  const rows = run.model.data.states.row;
  const first = countLeading(rows, (row) => row <= write.completeRow);
  const timeUs = [write.completeRow, ...rows.subarray(first, first + MAX_CHANGES)]
    .map((row) => run.model.timeUs(row))
    .find((changeUs) => listStores(run, changeUs).every((replica) => showsWrite(replica, write)));
  if (timeUs === undefined || timeUs === write.completeUs) return [];
  const values = {
    key: String(write.key),
    value: formatStored(write.input),
    time: formatLatency(timeUs - write.completeUs!),
  };
  return [
    {
      kind: 'write-spread',
      timeUs,
      text: t(
        'Every replica now shows {key} = {value}: the inconsistency window of this write lasted {time}.',
        values,
      ),
    },
  ];
}

/** Finds the first client that another server answers because its own is down. */
function findSwitch(run: OpenRun): PictureEvent[] {
  const { names, data } = run.model;
  const servers = new Map<number, number>();
  for (const operation of data.head.operations.filter(({ status }) => status === 'ok')) {
    const [before = -1, server] = [servers.get(operation.node), findResponder(run, operation)];
    servers.set(operation.node, server);
    const timeUs = operation.completeUs!;
    if (
      Math.min(before, server) < 0 ||
      before === server ||
      readRole(run, before, findCursorAt(run.model, timeUs)) !== 'down'
    )
      continue;
    const text = t(
      '{client} switches from {before}, which is down, to {server}; its request succeeds after {time}.',
      {
        client: names[operation.node]!,
        before: names[before]!,
        server: names[server]!,
        time: formatLatency(getLatencyUs(operation)),
      },
    );
    return [{ kind: 'client-switch', timeUs, row: operation.completeRow, text, isEssential: true }];
  }
  return [];
}

function describeFaultPeriod(run: OpenRun, timeUs: number): string {
  const results = countResults(run, findCursorAt(run.model, timeUs))
    .counts.map(([, text]) => text)
    .reduce((list, item) => t('{list}, {item}', { list, item }));
  return t('Requests since the fault began: {results}.', { results });
}

export function findWriteLatencyUs(operations: readonly OperationData[]): number | null {
  return findMedianLatencyUs(
    operations.filter((operation) => operation.status === 'ok' && !isQuery(operation)),
  );
}

function describeTotals(operations: readonly OperationData[]): string {
  const latencyUs = findWriteLatencyUs(operations);
  const values = {
    stale: listWithResult(operations, 'stale').length,
    time: formatLatency(latencyUs ?? 0),
  };
  if (latencyUs === null) return t('No write has been acknowledged.');
  return !hasMeasuredReads(operations)
    ? t('A typical write took {time}.', values)
    : t('A typical write took {time}, and {stale} reads returned a stale value.', values);
}
