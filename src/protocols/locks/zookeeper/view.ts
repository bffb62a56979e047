import { resourceView, workerLane } from '../common/index.ts';
import type { LaneValue } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { replicaLane } from '../../consensus/raft/index.ts';
import { compareText } from '../../../util/index.ts';
import { ZookeeperClient } from './client/client.ts';
import { parseOwner } from './queue-rules.ts';
import { ZookeeperServer } from './server/server.ts';
import type { ZnodeTree } from './server/znode-tree.ts';

/** Shows each server's epoch, log and lock queues, the resource, and each client's lock. */
export const { view, lane } = combineViews([
  resourceView,
  defineView(ZookeeperClient, {
    lane: ({ session, worker, recipe }) => {
      // The recipe may hold a lock that the worker has not been given, as during a downgrade.
      const lock = recipe.findHeld();
      const current = lock === undefined ? worker.current : { key: lock.key, lock };
      const state = workerLane({ current }, ({ phase }) => phase === 'holding');
      return { ...state, fields: { session: session.id, ...state.fields } };
    },
  }),
  defineView(ZookeeperServer, {
    role: ({ replica }) => replica.role,
    rank: ({ replica }) => replica.currentTerm,
    line: ({ replica: { role, currentTerm, lastApplied, tree } }) =>
      `${role} e${currentTerm} applied ${lastApplied}, ${tree.sessions.size} sessions`,
    lane: ({ replica }, nameOf) => {
      const state = replicaLane(replica, replica.role, nameOf);
      const { currentTerm, tree } = replica;
      return {
        ...state,
        label: `e${currentTerm}`,
        fields: {
          ...state.fields,
          sessions: [...tree.sessions.keys()],
          queues: listQueues(tree),
        },
      };
    },
  }),
]);

/** Returns the queue of each lock, starting with the holder. */
function listQueues(tree: ZnodeTree): LaneValue {
  const locks = tree.children('/lock') ?? [];
  return Object.fromEntries(
    [...locks]
      .sort(compareText)
      .map((key) => [
        key,
        Object.fromEntries([...(tree.children(`/lock/${key}`) ?? [])].map(parseContender)),
      ]),
  );
}

/** Returns the sequence number of a contender's znode, and its client. */
function parseContender(name: string): [number, string] {
  return [Number(name.slice(-10)), parseOwner(name) ?? '?'];
}
