import { membersOf, type Server } from '../server.ts';
import { ZookeeperMember } from './zookeeper-member.ts';

/** The options of `zookeeper()`. */
export interface ZookeeperServerOptions {
  /** Under `zookeeper` the nodes zookeeper1, zookeeper2, ... (default: one node, zookeeper). */
  readonly members?: number;
  readonly port?: number;
}

/** One member of a ZooKeeper ensemble, at `<node>:2181`. */
export function zookeeper({ members = 1, port = 2181 }: ZookeeperServerOptions = {}): Server {
  return ({ tcp }, env) => new ZookeeperMember(tcp, env, membersOf(env, members), port);
}
