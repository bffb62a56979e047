import { serveThread } from '../../../../threads/index.ts';
import type { ClusterCall } from './calls.ts';
import { PhysicalCluster } from './physical-cluster.ts';

let cluster: PhysicalCluster | null = null;

serveThread((request: ClusterCall): Promise<unknown> => {
  switch (request.call) {
    case 'start':
      cluster = new PhysicalCluster(request.programs);
      return cluster.prepare(request.schema, request.dateMs);
    case 'begin':
      return cluster!.begin(request);
    case 'crash':
    case 'save':
      return cluster!.callFirstPrimary(request);
    case 'discard':
      return cluster!.discard(request.member);
    case 'member':
      return cluster!.callMember(request);
  }
});
