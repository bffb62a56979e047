import { resourceView, workerLane } from '../common/index.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { replicaLane } from '../../consensus/raft/index.ts';
import { EtcdClient } from './client.ts';
import { EtcdServer } from './server.ts';

/** Shows each server's log, revision and leases, the resource, and each client's lock. */
export const { view, lane } = combineViews([
  resourceView,
  defineView(EtcdClient, {
    lane: ({ worker }) => workerLane(worker, ({ phase }) => phase === 'holding'),
  }),
  defineView(EtcdServer, {
    role: ({ replica }) => replica.role,
    rank: ({ replica }) => replica.currentTerm,
    line: ({ replica: { role, currentTerm, state } }) => {
      const lapsed = state.lapsedLeases().size;
      const delayed = lapsed > 0 ? `, ${lapsed} in lock-delay` : '';
      return `${role} t${currentTerm} revision ${state.revision}, ${state.leases.size} leases${delayed}`;
    },
    lane: ({ replica }, nameOf) => {
      const { revision, leases } = replica.state;
      const state = replicaLane(replica, replica.role, nameOf);
      return { ...state, fields: { ...state.fields, revision, leases: [...leases.keys()] } };
    },
  }),
]);
