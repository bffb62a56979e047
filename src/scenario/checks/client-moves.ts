import { because, fact, renderViolation, type Fact } from '../../checker/index.ts';
import { OK, type History } from '../../history/index.ts';
import type { World } from '../run/world.ts';
import type { CheckResult } from './check-result.ts';

/** The kind of the reason that names a client, and two of its operations with their servers. */
export const CLIENT_MOVED = 'client moved';
export const STICKY_ADVICE = 'sticky sessions';
/** A counterexample that is longer than this has not been minimized, so a move in it says nothing. */
const MAX_OPERATIONS = 50;

/** Adds a reason for each session that changes servers within the counterexample. */
export function withClientMoves(
  world: World,
  { columns }: History,
  result: CheckResult,
): CheckResult {
  const { anomaly, reasons = [], operations = [] } = result;
  if (anomaly === undefined || operations.length > MAX_OPERATIONS) return result;
  const previous = new Map<number, { index: number; server: string }>();
  const moves = new Map<number, Fact>();
  for (const index of operations.toSorted((a, b) => a - b)) {
    const server = world.findServer(index);
    if (server === undefined) continue;
    const process = columns.process[index]!;
    const before = previous.get(process);
    if (columns.status[index] === OK) previous.set(process, { index, server });
    if (before === undefined || before.server === server) continue;
    const move = fact`${columns.processes[process]!} changed servers: #${before.index} went to ${before.server}, and #${index} to ${server}.`;
    moves.set(process, because(CLIENT_MOVED, move));
  }
  if (moves.size === 0) return result;
  const { movedClient } = world.scenario.subject.advice ?? {};
  const advice = movedClient === undefined ? [] : [because(STICKY_ADVICE, movedClient)];
  return { ...result, ...renderViolation(anomaly, [...reasons, ...moves.values(), ...advice]) };
}
