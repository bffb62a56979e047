import { getClusterMembers, type Server } from '../server.ts';
import { EtcdMember } from './etcd-member.ts';

/** The options of `etcd()`. */
export interface EtcdServerOptions {
  /**
   * Number of cluster members. Under the name `etcd` they are etcd1, etcd2 and so on. Defaults to a
   * single node.
   */
  readonly members?: number;
  readonly port?: number;
}

/** Creates a simulated etcd server, reachable at `http://<node>:2379`. */
export function etcd({ members = 1, port = 2379 }: EtcdServerOptions = {}): Server {
  return ({ tcp }, env) => new EtcdMember(tcp, env, getClusterMembers(env, members), port);
}
