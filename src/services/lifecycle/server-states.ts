import {
  SavedDatabase,
  SERVERS,
  type DatabaseEngine,
  type RecordedCall,
} from '../servers/index.ts';
import type { DiskArray, DiskCopy, NodeHost, NodeProgram } from '../../sim/index.ts';
import { registerDefinition } from './job-cache.ts';
import { addVariables, listValues, toVariableName, type EnvEntry } from '../../util/index.ts';

/** The data of one node, in a form that another process can use. */
export type StoredState = { readonly calls: readonly RecordedCall[] } | { readonly disk: DiskCopy };

/** The data that the jobs left on one node. */
export interface NodeState {
  readonly isAvailable: boolean;
  /** Missing for a database, whose data is in its engine. */
  readonly disk?: DiskCopy;
  /** Call this before the first event of a run. */
  restore(host: NodeHost, disks: DiskArray): void;
}

const serverKinds = new WeakMap<object, string>();
const upstreams = new WeakMap<object, string>();
const serverVariables = new WeakMap<object, readonly EnvEntry[]>();
const restorable = new WeakSet<object>();

/** Records whether a server can start from a saved state, and returns its builder. */
export function registerServer<Builder extends object>(
  builder: Builder,
  server: string,
  options: object,
): Builder {
  if (SERVERS[server]!.isRestorable?.(options as never) === true) restorable.add(builder);
  serverKinds.set(builder, server);
  const variables = listValues(options)
    .filter(([key]) => SERVERS[server]!.options[key]?.[0] === 'text')
    .map(([key, value]) => [toVariableName(`${server}_${key}`), value] as const);
  addVariables(variables);
  serverVariables.set(builder, variables);
  const { to = '' } = options as { to?: string };
  if (server === 'gateway' && URL.canParse(to)) upstreams.set(builder, new URL(to).hostname);
  return registerDefinition(builder, { settings: [server, options] });
}

/** Returns the options of a server that may hold secrets, such as `REDIS_PASSWORD`. */
export function listServerVariables(builder: object): readonly EnvEntry[] {
  return serverVariables.get(builder) ?? [];
}

/** Returns the host to which a gateway forwards requests. */
export function findUpstream(builder: object): string | undefined {
  return upstreams.get(builder);
}

export function isServer(builder: object): boolean {
  return serverKinds.has(builder);
}

export function isHttpMock(builder: object): boolean {
  return serverKinds.get(builder) === 'http';
}

/** The SQL servers keep their committed data in an engine, and never use the simulated disk. */
export function isSqlServer(builder: object): boolean {
  const kind = serverKinds.get(builder);
  return kind === 'postgres' || kind === 'mysql';
}

export function isRestorable(builder: object | undefined): boolean {
  return builder !== undefined && restorable.has(builder);
}

/** Returns undefined for a program that is not a PostgreSQL or MySQL server. */
export function findEngine(program: NodeProgram): DatabaseEngine | undefined {
  return (program as { engine?: DatabaseEngine }).engine;
}

/** Returns null for a server that keeps its data on the simulated disk. */
export function saveDatabase({ program }: NodeHost): NodeState | null {
  const database = (program as { save?: () => SavedDatabase } | null)?.save?.();
  return database === undefined ? null : toDatabaseState(database);
}

/** Returns null if the database responds differently now. */
export function rebuildDatabase(
  engine: DatabaseEngine | undefined,
  calls: readonly RecordedCall[],
): NodeState | null {
  const database = engine === undefined ? null : SavedDatabase.rebuild(engine, calls);
  return database === null ? null : toDatabaseState(database);
}

function toDatabaseState(database: SavedDatabase): NodeState {
  return {
    get isAvailable() {
      return database.isAvailable;
    },
    restore: (host) => {
      database.restoreOn(host);
    },
  };
}

export function toDiskState(copy: DiskCopy): NodeState {
  return {
    isAvailable: true,
    disk: copy,
    restore: (host, target) => {
      target.diskOf(host.id).replaceBy(copy);
    },
  };
}
