import type { Server } from '../server.ts';
import { MongodbServer, type MongodbOptions } from './mongodb-server.ts';

export type { MongodbOptions } from './mongodb-server.ts';

/** A MongoDB server for the services of a simulation, at `mongodb://<node>:27017`: a replica set of one. */
export function mongodb({ replicaSet = 'rs0', port = 27_017 }: MongodbOptions = {}): Server {
  return ({ tcp }, env) => new MongodbServer(tcp, env, { replicaSet, port });
}
