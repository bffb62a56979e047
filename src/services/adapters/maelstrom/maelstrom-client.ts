import { IncarnationEnv } from '../../../sim/index.ts';
import { CHECKED_LEVELS } from '../../../scenario/model/consistency-levels.ts';
import { LINEARIZABLE } from '../../../scenario/model/property-names.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { MaelstromWorkload } from '../options.ts';
import { UNEXPECTED_REPLY, type Reply, type Request } from '../transport.ts';
import type { MaelstromMonitor } from './error-codes.ts';
import { reportMistake } from './mistakes.ts';
import {
  DEFINITE_ERRORS,
  expectsMissingKey,
  KEY_DOES_NOT_EXIST,
  MALFORMED_REQUEST,
  NOT_SUPPORTED,
  PRECONDITION_FAILED,
  WORKLOADS,
  type Body,
} from './protocol.ts';

/** A reply to the client's previous process must not match a new request. */
const IDS_PER_PROCESS = 1_000_000;

/** Returns a function that sends one request. Any node may reply, and none has to. */
export function connectClient(
  node: AdapterNode<MaelstromMonitor>,
  workload: MaelstromWorkload,
): (server: string, request: Request) => Promise<Reply> {
  const host = IncarnationEnv.hostOf(node.env);
  const waiting = new Map<unknown, (from: string, reply: Body) => void>();
  let lastId = (host.boots - 1) * IDS_PER_PROCESS;
  const checksCodes =
    workload === 'lin-kv' && host.simulation.context.get(CHECKED_LEVELS)!.includes(LINEARIZABLE);
  node.transport.onMessage = (from, message) => {
    const { type, in_reply_to: id } = message as Body;
    if (typeof id === 'number' && id <= lastId) {
      if (!waiting.has(id)) node.transport.markDropped(UNEXPECTED_REPLY);
      waiting.get(id)?.(from, message as Body);
      waiting.delete(id);
    } else if (type === 'error' || String(type).endsWith('_ok'))
      reportMistake(node, from, {
        kind: 'InvalidReply',
        problem: `sent ${JSON.stringify(message)} to ${node.env.name}, which answers none of its requests`,
        fix: "Copy the request's `msg_id` to `in_reply_to`, and send the reply to its `src`",
      });
    else node.note('A node sent a client a message that is not a reply. The client ignored it.');
  };
  return async (server, request) => {
    const body: Body = { type: request.f, ...WORKLOADS[workload].toFields(request) };
    if (expectsMissingKey(request))
      return { type: 'fail', error: 'cas cannot expect a missing key' };
    node.transport.send(server, { ...body, msg_id: ++lastId });
    const checkCode = checksCodes ? node.monitor?.onRequest(request) : undefined;
    return new Promise((resolve) =>
      waiting.set(lastId, (from, reply) => {
        const fix = findFix(workload, request.f, reply);
        if (fix === null) {
          checkCode?.(from, reply);
          resolve(parseReply(node, workload, request.f, reply));
          return;
        }
        const problem = `replied to \`${request.f}\` with ${JSON.stringify(reply)}`;
        reportMistake(node, from, { kind: 'InvalidReply', problem, fix });
        resolve({ type: 'info', error: 'invalid reply' });
      }),
    );
  };
}

/** Returns how to correct a reply, or null if it is valid. */
function findFix(workload: MaelstromWorkload, f: string, reply: Body): string | null {
  // Maelstrom's library for Go leaves out the code 0.
  if (reply['type'] === 'error' && Number.isInteger(reply['code'] ?? 0)) return null;
  if (reply['type'] !== `${f}_ok`)
    return `Reply with the type "${f}_ok", or with "error" and an integer \`code\``;
  const { field, type } = WORKLOADS[workload].result;
  const value = reply[field];
  // Go writes an empty list as null. In lin-kv, null is a missing key.
  if (f !== 'read' || (value === null && workload !== 'g-counter')) return null;
  return (Array.isArray(value) ? 'list' : typeof value) === type
    ? null
    : `Return a ${type} in \`${field}\`, even if it is ${type === 'list' ? 'empty' : '0'}, or correct \`maelstrom.workload\``;
}

export function parseReply(
  node: AdapterNode,
  workload: MaelstromWorkload,
  f: string,
  reply: Body,
): Reply {
  const { type, code, text } = reply;
  if (type !== 'error') {
    if (f !== 'read') return { type: 'ok' };
    const { result } = WORKLOADS[workload];
    return { type: 'ok', value: reply[result.field] ?? (result.type === 'list' ? [] : null) };
  }
  if (workload === 'lin-kv' && f === 'read' && code === KEY_DOES_NOT_EXIST)
    return { type: 'ok', value: null };
  if (f === 'cas' && (code === KEY_DOES_NOT_EXIST || code === PRECONDITION_FAILED))
    return { type: 'fail', error: 'compare' };
  if (code === NOT_SUPPORTED || code === MALFORMED_REQUEST)
    node.markUntested(
      `A node does not accept \`${f}\` (error ${code}). Implement it, or remove it from \`workload.mix\`.`,
    );
  const error = `error ${Number(code ?? 0)}${typeof text === 'string' ? `: ${text}` : ''}`;
  return { type: DEFINITE_ERRORS.includes(code) ? 'refused' : 'info', error };
}
