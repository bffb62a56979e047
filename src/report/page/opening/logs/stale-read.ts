import { Kind } from '../../../../sim/index.ts';
import type { OperationData } from '../../../html/report-data.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findViolationEnd } from './choose-moments.ts';
import type { Commit, LogHistory } from './log-history.ts';
import type { Moment } from './moment.ts';
import { findEntry, getApplied, getEntryCommand, type Replica } from './replicas.ts';
import { takeSnapshots } from './snapshot.ts';

/** A read from a server that had not applied an earlier write of its key. */
export interface StaleRead {
  readonly key: string;
  /** The event in which the server responded, and its state then. */
  readonly moment: Moment;
  readonly server: Replica;
  /** The last such write that was committed before the read began. */
  readonly missed: Commit;
}

/** Returns null unless the run's violation is a stale read. */
export function findStaleRead(model: RunModel, { commits }: LogHistory): StaleRead | null {
  const [read, sendRow = -1] = findResponse(model) ?? [];
  if (read?.f !== 'read' || typeof read.key !== 'string' || sendRow < 0) return null;
  const { key, invokeRow } = read;
  const node = model.getActor(sendRow);
  const caption = `${model.names[node]!} serves the read of ${key}`;
  const moment: Moment = { kind: 'stale-read', row: model.lastRowOfEvent[sendRow]!, caption };
  const server = takeSnapshots(model, [moment])[0]!.replicas.find(
    (replica) => replica.node === node,
  );
  if (server === undefined) return null;
  const isMissed = ({ index, entry }: Commit): boolean =>
    index > getApplied(server) || (index >= server.first && findEntry(server, index) !== entry);
  const earlier = [...commits.values()].filter(
    (commit) => commit.row < invokeRow && isMissed(commit),
  );
  const findLast = (names: readonly string[]): Commit | undefined =>
    earlier.findLast(({ entry }) =>
      names.some((name) => `${formatWrite(model, entry)} `.startsWith(`${name} ${key} `)),
    );
  // A compare-and-set is logged even if it changes nothing.
  const missed = findLast(['write', 'append', 'add', 'delete']) ?? findLast(['cas']);
  return missed === undefined
    ? null
    : { key, moment: { ...moment, index: missed.index }, server, missed };
}

/** A primary logs only a key and its new value. */
export function formatWrite({ data }: RunModel, entry: string): string {
  return `${data.head.protocol === 'replication' ? 'write ' : ''}${getEntryCommand(entry)}`;
}

/** Returns the violating operation, and the row in which a server produced its response. */
function findResponse(model: RunModel): readonly [OperationData | undefined, number] | null {
  const { head, rows } = model.data;
  const endRow = findViolationEnd(model);
  if (endRow < 0) return null;
  const startRow = model.findEventStart(endRow);
  if (head.culprit !== null && rows.kind[startRow] === Kind.DELIVER) {
    const sendRow = rows.cause[startRow]!;
    const triggerRow = model.findEventStart(sendRow);
    const isForwarded = model.messageType(triggerRow) === 'ForwardReply';
    return [model.operation(head.culprit), isForwarded ? rows.cause[triggerRow]! : sendRow];
  }
  // An invariant fails on the server, before the client has the response.
  for (let row = startRow; row <= endRow; row += 1)
    if (rows.kind[row] === Kind.SEND && model.messageType(row) === 'ClientReply')
      return [
        head.operations.findLast(
          ({ node, invokeRow }) => node === rows.peer[row] && invokeRow < row,
        ),
        row,
      ];
  return null;
}
