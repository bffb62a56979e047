import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { Dialect, History, Status } from '../../../src/history/history.ts';

/** A deterministic generator of random integers below `n`. */
export type Draw = (n: number) => number;

export function drawFrom(seed: number): Draw {
  let state = Math.imul(seed, 2654435761) >>> 0 || 1;
  return (n) => {
    state ^= state << 13;
    state >>>= 0;
    state ^= state >>> 17;
    state ^= state << 5;
    state >>>= 0;
    return state % n;
  };
}

export interface Request {
  readonly f: string;
  readonly key?: unknown;
  readonly input: unknown;
  /** Generates a random result, which may be right or wrong. */
  readonly result: () => unknown;
  /** Whether the operation may end with `fail`. */
  readonly mayFail?: boolean;
}

/**
 * Generates a history with random results, so that about half of the histories are violations. Some
 * operations have an unknown outcome, and their client is then replaced.
 */
export function randomHistory(
  draw: Draw,
  operations: number,
  clients: number,
  request: (draw: Draw) => Request,
  dialect: Dialect,
  crashOneIn: number,
): History {
  const builder = new HistoryBuilder();
  const open = new Map<number, Request>();
  let nextProcess = clients;
  const free = Array.from({ length: clients }, (_, i) => i);
  let invoked = 0;
  while (invoked < operations || open.size > 0) {
    const mayInvoke = invoked < operations && free.length > 0;
    if (mayInvoke && (open.size === 0 || draw(2) === 0)) {
      const process = free.splice(draw(free.length), 1)[0]!;
      const pending = request(draw);
      builder.invoke(process, pending.f, pending.key, pending.input);
      open.set(process, pending);
      invoked++;
      continue;
    }
    const process = [...open.keys()][draw(open.size)]!;
    const pending = open.get(process)!;
    open.delete(process);
    const roll = draw(crashOneIn);
    if (roll === 0) {
      if (draw(2) === 0) builder.complete(process, 'info');
      free.push(nextProcess++);
      continue;
    }
    const status: Status = pending.mayFail === true && draw(3) === 0 ? 'fail' : 'ok';
    builder.complete(process, status, status === 'ok' ? pending.result() : undefined);
    free.push(process);
  }
  return builder.build({ dialect });
}
