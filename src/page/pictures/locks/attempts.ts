// The attempts of RedLock clients, with the vote of each node.

import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { RunModel } from '../../model/run-model.ts';

export interface Vote {
  readonly node: number;
  readonly askedRow: number;
  /** The row in which the response arrived, or at which it or the request was lost. */
  settledRow: number;
  outcome: 'yes' | 'no' | 'request lost' | 'response lost';
}

export interface Attempt {
  readonly client: number;
  readonly key: string;
  readonly fromUs: number;
  readonly votes: Vote[];
  /** The client's own count. `reason` is present if it gave up. */
  result?: {
    readonly row: number;
    readonly atUs: number;
    readonly votes: number;
    readonly reason?: string;
  };
}

/** Returns the attempts by their lock value, in order. */
export function findAttempts(model: RunModel): Map<string, Attempt> {
  const { kind, node, peer, a: call } = model.data.rows;
  const attempts = new Map<string, Attempt>();
  const latest = new Map<number, Attempt>();
  const calls = new Map<string, Vote>();
  for (let row = 0; row < model.count; row += 1) {
    if (kind[row] === Kind.MARK) recordResult(model, row, latest.get(node[row]!));
    if (kind[row] !== Kind.SEND) continue;
    const answered = calls.get(`${peer[row]!} ${-call[row]!}`);
    if (answered?.settledRow === Infinity) recordResponse(model, row, answered);
    if (!['Set', 'Queue'].includes(model.messageType(row))) continue;
    const [key, value] = parseSet((model.payload(row) as { readonly command: string[] }).command);
    const [client, fromUs, end] = [node[row]!, model.timeUs(row), model.outcomeRow[row]!];
    const attempt = getOrCreate(attempts, value, () => ({ client, key, fromUs, votes: [] }));
    const vote: Vote = {
      node: peer[row]!,
      askedRow: row,
      settledRow: kind[end] === Kind.DROP ? end : Infinity,
      outcome: 'request lost',
    };
    attempt.votes.push(vote);
    latest.set(client, attempt);
    calls.set(`${client} ${call[row]!}`, vote);
  }
  return attempts;
}

/** A script has the form `EVAL script count key... value`. */
function parseSet(command: readonly string[]): [key: string, value: string] {
  return command[0]!.startsWith('EVAL')
    ? [command[3]!, command[3 + Number(command[2])]!]
    : [command[1]!, command[2]!];
}

function recordResponse(model: RunModel, row: number, vote: Vote): void {
  const end = model.outcomeRow[row]!;
  if (end < 0) return;
  const { reply } = model.payload(row) as { readonly reply: unknown };
  vote.settledRow = end;
  if (model.data.rows.kind[end] === Kind.DROP) vote.outcome = 'response lost';
  else vote.outcome = isGranted(reply) ? 'yes' : 'no';
}

/** A fair lock responds with the client's position in its queue. */
function isGranted(reply: unknown): boolean {
  return [reply].flat()[0] === 0 || (reply as { readonly simple?: string } | null)?.simple === 'OK';
}

function recordResult(model: RunModel, row: number, attempt: Attempt | undefined): void {
  const { name, detail } = model.payload(row) as {
    readonly name: string;
    readonly detail: { readonly votes: number };
  };
  if (attempt !== undefined && (name === 'acquired' || name === 'rolled-back'))
    attempt.result = { ...detail, row, atUs: model.timeUs(row) };
}
