import type { CheckOptions } from '../../../../src/checker/check-options.ts';
import { HistoryBuilder } from '../../../../src/history/history-builder.ts';
import type { History, Operation } from '../../../../src/history/history.ts';
import type { Draw } from '../../oracle/random-histories.ts';

export type { Draw };

interface Request {
  readonly f: string;
  readonly input: unknown;
  readonly isFinal?: boolean;
  /** Applies the request to the system and returns its result. */
  readonly apply: () => unknown;
  /** Whether a client with an unknown outcome still records the result. */
  readonly keepsResult?: boolean;
}

/** A small system that is mostly correct, and the options to check it with. */
export interface System {
  readonly options?: CheckOptions;
  /** `index` is the number of earlier operations. */
  readonly request: (index: number, client: number) => Request;
}

export interface Oracle {
  readonly model: string;
  readonly start: (draw: Draw) => System;
  /** Searches for an execution that explains the operations. Shares no code with the checker. */
  readonly explains: (operations: readonly Operation[], options: CheckOptions) => boolean;
}

const CLIENTS = 3;

/**
 * Records concurrent requests, each of which takes effect at a random point in its interval. Some
 * fail, and a few of those still take effect. Some time out, and take effect immediately, later or
 * never.
 */
export function recordHistory({ request }: System, draw: Draw): History {
  const builder = new HistoryBuilder();
  const length = 3 + draw(6);
  const processes = Array.from({ length: CLIENTS }, (_, client) => client);
  const open = new Map<
    number,
    { asked: Request; end: 'ok' | 'fail' | 'info'; result?: [unknown] }
  >();
  const delayed: Request[] = [];
  while (builder.length < length || open.size > 0) {
    if (draw(6) === 0) delayed.shift()?.apply();
    const client = draw(2) === 0 && open.size > 0 ? [...open.keys()][0]! : draw(CLIENTS);
    const call = open.get(client);
    if (call === undefined) {
      if (builder.length === length) continue;
      const asked = request(builder.length, client);
      const index = builder.invoke(processes[client]!, asked.f, undefined, asked.input);
      if (asked.isFinal === true) builder.markFinal(index);
      open.set(client, { asked, end: (['fail', 'info'] as const)[draw(8)] ?? 'ok' });
    } else if (call.result === undefined) {
      const applies = call.end === 'ok' || draw(call.end === 'info' ? 2 : 3) === 0;
      call.result = [applies ? call.asked.apply() : undefined];
      if (!applies && call.end === 'info' && draw(2) === 0) delayed.push(call.asked);
    } else {
      const { asked, end, result } = call;
      const isRecorded = end === 'ok' || (end === 'info' && asked.keepsResult === true);
      builder.complete(processes[client]!, end, isRecorded ? result[0] : undefined);
      if (end === 'info') processes[client]! += CLIENTS;
      open.delete(client);
    }
  }
  return builder.build();
}

/** Whether a read is marked as final, or is the last of a client that was not replaced. */
export function isFinalRead(
  operations: readonly Operation[],
  read: Operation,
  update: string,
): boolean {
  if (operations.some(({ final }) => final === true)) return read.final === true;
  const reads = select(operations, 'read').filter(isOk);
  const last = operations.findLast(({ process }) => process === read.process)!;
  const isNewer = ({ process }: Operation): boolean =>
    operations.every((op) => op.process !== process || op.invoke > last.invoke);
  return (
    read === reads.findLast(({ process }) => process === read.process) &&
    !(last.complete === Infinity && reads.some(isNewer)) &&
    select(operations, update).every((op) => !isOk(op) || endsBefore(op, read))
  );
}

export const isOk = (op: Operation): boolean => op.status === 'ok';
export const endsBefore = (a: Operation, b: Operation): boolean => a.complete < b.invoke;
export const range = (length: number): number[] => Array.from({ length }, (_, at) => at);
export const listNumbers = (value: unknown): number[] => ((value ?? []) as unknown[]).map(Number);

export const select = (operations: readonly Operation[], f: string): Operation[] =>
  operations.filter((op) => op.f === f);

/** Returns the number, or occasionally its string. */
export const spell = (draw: Draw, value: number | bigint): unknown =>
  draw(4) === 0 ? String(value) : value;

/** Copies the list, and occasionally removes an item or adds an arbitrary one. */
export function corrupt(draw: Draw, items: readonly number[], odds: number): number[] {
  const fault = draw(2 * odds);
  if (fault === 0) return items.toSpliced(draw(items.length + 1), 1);
  return fault === 1 ? [...items, draw(8)] : [...items];
}

export function listSubsets<Item>(items: readonly Item[]): Item[][] {
  return items.reduce<Item[][]>((all, item) => all.flatMap((one) => [one, [...one, item]]), [[]]);
}

/**
 * Every choice of the operations that took effect: all successful ones, and any of those with an
 * unknown outcome.
 */
export function listOutcomes(operations: readonly Operation[]): Operation[][] {
  return listSubsets(operations.filter(({ status }) => status === 'info')).map((chosen) =>
    operations.filter((op) => isOk(op) || chosen.includes(op)),
  );
}

/**
 * Tries every order of the items. `fits` says whether `next` can follow `done` and precede `rest`.
 */
export function hasOrder<Item>(
  items: readonly Item[],
  fits: (next: Item, done: readonly Item[], rest: readonly Item[]) => boolean,
  accepts: (order: readonly Item[]) => boolean = () => true,
  done: readonly Item[] = [],
): boolean {
  if (items.length === 0) return accepts(done);
  return items.some((next, at) => {
    const rest = items.toSpliced(at, 1);
    return fits(next, done, rest) && hasOrder(rest, fits, accepts, [...done, next]);
  });
}

/** Tries every choice of outcomes and every order of it that respects real time. */
export function hasExecution(
  operations: readonly Operation[],
  fits: (next: Operation, done: readonly Operation[]) => boolean,
  accepts?: (order: readonly Operation[]) => boolean,
): boolean {
  return listOutcomes(operations).some((chosen) =>
    hasOrder(
      chosen,
      (next, done, rest) => !rest.some((op) => endsBefore(op, next)) && fits(next, done),
      accepts,
    ),
  );
}
