import { membersOf, type Server } from '../server.ts';
import { EtcdMember } from './etcd-member.ts';

/** The options of `etcd()`. */
export interface EtcdServerOptions {
  /** Under `etcd` the nodes etcd1, etcd2, ... (default: one node, etcd). */
  readonly members?: number;
  readonly port?: number;
}

/** One member of an etcd cluster, at `http://<node>:2379`. */
export function etcd({ members = 1, port = 2379 }: EtcdServerOptions = {}): Server {
  return ({ tcp }, env) => new EtcdMember(tcp, env, membersOf(env, members), port);
}
