import { IncarnationEnv, type KeepAlive, type NodeEnv, type NodeHost } from '../../sim/index.ts';
import type { HttpRecord } from './http/routes.ts';
import type { Mock } from './server.ts';

/** The settings that a test needs to log in to a database. */
export interface DatabaseEndpoint {
  readonly kind: 'postgres' | 'mysql' | 'redis' | 'mongodb';
  readonly port: number;
  /** How the server probes idle clients by default. */
  readonly keepAlive: KeepAlive | null;
  readonly password?: string | null;
  readonly database?: string;
  /** True for a node of a Redis Cluster. */
  readonly isCluster?: boolean;
}

export interface StubEndpoint extends Pick<Mock, 'listSideEffects'> {
  readonly kind: 'http';
  readonly routes: readonly string[];
  readonly requests: readonly HttpRecord[];
  readonly idempotencyKey: string | undefined;
}

/** A server that keeps the messages that it accepts, for `messages()`. */
export interface InboxEndpoint extends Pick<Mock, 'listSideEffects'> {
  readonly kind: 'message';
  readonly read: () => object[];
}

export type Endpoint = DatabaseEndpoint | StubEndpoint | InboxEndpoint;

// eslint-disable-next-line determinism/no-module-state -- its keys belong to one run
const endpoints = new WeakMap<NodeHost, Endpoint>();

/** Lets clients and invariants query this server by name, without a URL. */
export function registerEndpoint(env: NodeEnv, endpoint: Endpoint): void {
  endpoints.set(IncarnationEnv.hostOf(env), endpoint);
}

/** Returns undefined for a node that cannot be queried, or that has never started. */
export function findEndpoint(host: NodeHost): Endpoint | undefined {
  return endpoints.get(host);
}
