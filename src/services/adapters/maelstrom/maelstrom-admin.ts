// Sends the operations of `adapter.admin` to a Maelstrom node as requests.

import { IncarnationEnv, type AdminKind, type ContextKey } from '../../../sim/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { AdminOperations } from '../admin.ts';
import type { MaelstromServer } from './maelstrom-server.ts';
import { reportMistake } from './mistakes.ts';
import { NOT_SUPPORTED, type Body } from './protocol.ts';

/** A node may reply again when it replays its log, so ids are unique within the run. */
const IDS: ContextKey<{ last: number }> = Symbol('ids of the requests of the operator');
/** The set-up uses the lower ids. */
const FIRST_ID = 100;

export function createAdminOperations(
  node: AdapterNode,
  server: MaelstromServer,
  offers: readonly AdminKind[] = [],
): AdminOperations {
  const { context } = IncarnationEnv.hostOf(node.env).simulation;
  const request = async (type: string, fields: Body): Promise<boolean> => {
    if (!server.isSetUp) return false;
    const ids = context.getOrCreate(IDS, () => ({ last: FIRST_ID }));
    const reply = await server.request({ type, msg_id: ++ids.last, ...fields });
    if (reply['type'] === `${type}_ok`) return true;
    const problem = `replied to \`${type}\` with ${JSON.stringify(reply)}`;
    if (reply['code'] === NOT_SUPPORTED)
      node.reject(`it ${problem}`, 'Handle the request, or remove it from `adapter.admin`');
    if (reply['type'] === 'error' && type !== 'shutdown') throw new Error(`it ${problem}`);
    const fix = `Reply with the type "${type}_ok"`;
    reportMistake(node, node.env.name, { kind: 'InvalidReply', problem, fix });
    return false;
  };
  const operations: Record<AdminKind, AdminOperations> = {
    'add-member': { addMember: (name) => request('add_member', { node_id: name }) },
    'remove-member': { removeMember: (name) => request('remove_member', { node_id: name }) },
    'transfer-leadership': {
      transferLeadership: (name) => request('transfer_leadership', { node_id: name }),
    },
    'graceful-shutdown': { shutdown: () => request('shutdown', {}) },
  };
  return Object.assign({}, ...offers.map((kind) => operations[kind])) as AdminOperations;
}
