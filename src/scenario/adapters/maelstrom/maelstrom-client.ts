import { IncarnationEnv } from '../../../sim/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { MaelstromWorkload } from '../options.ts';
import type { Reply, Request } from '../transport.ts';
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
  node: AdapterNode,
  workload: MaelstromWorkload,
): (server: string, request: Request) => Promise<Reply> {
  const waiting = new Map<unknown, (from: string, reply: Body) => void>();
  let lastId = (IncarnationEnv.hostOf(node.env).boots - 1) * IDS_PER_PROCESS;
  node.transport.onMessage = (from, message) => {
    const id = (message as Body)['in_reply_to'];
    waiting.get(id)?.(from, message as Body);
    waiting.delete(id);
  };
  return async (server, request) => {
    const body: Body = { type: request.f, ...WORKLOADS[workload].toFields(request) };
    if (expectsMissingKey(request))
      return { type: 'fail', error: 'cas cannot expect a missing key' };
    node.transport.send(server, { ...body, msg_id: ++lastId });
    return new Promise((resolve) =>
      waiting.set(lastId, (from, reply) => {
        resolve(parseReply(node, workload, request.f, from, reply));
      }),
    );
  };
}

function parseReply(
  node: AdapterNode,
  workload: MaelstromWorkload,
  f: string,
  from: string,
  reply: Body,
): Reply {
  const { type, code, text } = reply;
  const reject = (fix: string): never =>
    node.reject(`${from} replied to \`${f}\` with ${JSON.stringify(reply)}`, fix);
  if (type === `${f}_ok`) {
    if (f !== 'read') return { type: 'ok' };
    const { result } = WORKLOADS[workload];
    const value = reply[result.field];
    // Go writes an empty list as null. In lin-kv, null is a missing key.
    if (value === null && workload !== 'g-counter')
      return { type: 'ok', value: result.type === 'list' ? [] : null };
    if ((Array.isArray(value) ? 'list' : typeof value) === result.type)
      return { type: 'ok', value };
    reject(`Return a ${result.type} in \`${result.field}\`, or correct \`maelstrom.workload\``);
  }
  // Maelstrom's library for Go leaves out the code 0.
  if (type !== 'error' || !Number.isInteger(code ?? 0))
    reject(`Reply with the type "${f}_ok", or with "error" and a numeric \`code\``);
  if (workload === 'lin-kv' && f === 'read' && code === KEY_DOES_NOT_EXIST)
    return { type: 'ok', value: null };
  if (f === 'cas' && (code === KEY_DOES_NOT_EXIST || code === PRECONDITION_FAILED))
    return { type: 'fail', error: 'compare' };
  if (code === NOT_SUPPORTED || code === MALFORMED_REQUEST)
    node.note(`A node does not accept \`${f}\` (error ${code}), so that operation is not tested.`);
  const error = `error ${Number(code ?? 0)}${typeof text === 'string' ? `: ${text}` : ''}`;
  return { type: DEFINITE_ERRORS.includes(code) ? 'refused' : 'info', error };
}
