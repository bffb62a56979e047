import { describeValue } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { Contract, Perform } from '../contract.ts';
import {
  ELECTION_SAFETY,
  LeaderMonitor,
  readReplicaLane,
  REPLICA_VIEW,
  startReplica,
} from '../leaders.ts';
import type { AdapterSettings } from '../options.ts';
import { createRetryingClient } from '../retries.ts';
import type { Reply, Request } from '../transport.ts';

/** One attempt at an operation of the workload. */
export interface StoreRequest {
  readonly key: string;
  /** The value to write. For `cas`, it is `[expected, next]`. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- it depends on the operation
  readonly value: any;
  /** The server to ask. The suite chooses another one after an error. */
  readonly server: string;
  /** Ends an attempt that certainly had no effect, so that the suite repeats it at another server. */
  readonly refuse: (reason?: string) => never;
}

/**
 * One function for each operation of `workload.mix`. It returns the result: the value for `read`,
 * and a boolean for `cas`. After an exception or a timeout, the outcome counts as unknown.
 */
export type StoreOperations = Readonly<Record<string, (request: StoreRequest) => unknown>>;

const MIX = { read: 1, write: 1 };
/** The results of these operations carry no information, whatever the library returns. */
const WITHOUT_RESULT: readonly string[] = ['write', 'append', 'delete'];
const ATTEMPT_TIMEOUTS = 2;
/** A TCP connection can back off for as long as the longest fault has lasted. */
const RECOVERY_TIMEOUTS = 40;

class Refusal extends Error {}

/** A store with one function for each operation, which runs on the clients or inside the servers. */
export function createStoreContract(settings: AdapterSettings): Contract<LeaderMonitor> {
  const { operations = Object.keys(MIX) } = settings;
  const hasServers = settings.servers !== undefined || settings.serviceNodes.length === 0;
  const startServer = async (node: AdapterNode<LeaderMonitor>): Promise<void> => {
    const isEmbedded = !(await node.hasExport('client'));
    const store = await startReplica<StoreOperations>(
      node,
      { term: null },
      {},
      isEmbedded ? operations : [],
    );
    if (!isEmbedded) return;
    noteUnused(node, store, operations);
    node.transport.onRequest = (request) => attempt(node, store, node.env.name, request);
  };
  const startClient = async (node: AdapterNode): Promise<Perform> => {
    if (!hasServers && (await node.hasExport('server')))
      node.reject(
        'it exports `server`, but only the services run',
        'Set `adapter.servers` to the number of servers, or remove the export',
      );
    const isEmbedded = hasServers && !(await node.hasExport('client'));
    const store = isEmbedded ? null : await node.start<StoreOperations>('client', {}, operations);
    if (store !== null) noteUnused(node, store, operations);
    return createRetryingClient(node, {
      attempt: (server, request) =>
        store === null
          ? node.transport.request(server, request)
          : attempt(node, store, server, request),
      isRepeatable: () => false,
      attemptMs: ATTEMPT_TIMEOUTS * node.timeoutMs,
    });
  };
  return {
    mix: MIX,
    durationInTimeouts: 15,
    ...(hasServers && { startServer }),
    startClient,
    monitor: { create: (context) => new LeaderMonitor(context) },
    workload: { operations },
    checks: {
      model: 'kv',
      invariants: hasServers ? [ELECTION_SAFETY] : [],
      listSkipped: (_config, monitor) => monitor.listSkipped(),
    },
    liveness: {
      recovery: ({ timeoutUs }, { servers, keys }) => [
        {
          name: 'timeout',
          us: timeoutUs,
          times: RECOVERY_TIMEOUTS + ATTEMPT_TIMEOUTS * servers * keys,
        },
      ],
    },
    report: { view: REPLICA_VIEW, createLaneReader: () => readReplicaLane },
  };
}

async function attempt(
  node: AdapterNode,
  store: StoreOperations,
  server: string,
  { f, key, value }: Request,
): Promise<Reply> {
  const refuse = (reason = 'refused'): never => {
    throw new Refusal(reason);
  };
  let result: unknown;
  try {
    result = await store[f]!({ key: key!, value, server, refuse });
  } catch (error) {
    return error instanceof Refusal
      ? { type: 'refused', error: error.message }
      : { type: 'info', error: node.logError(f, error) };
  }
  if (f === 'read') return { type: 'ok', value: result ?? null };
  if (f !== 'cas')
    return WITHOUT_RESULT.includes(f) ? { type: 'ok' } : { type: 'ok', value: result };
  if (typeof result !== 'boolean')
    node.reject(
      `cas() returned ${describeValue(result)}`,
      'Return true if the value matched, and otherwise false',
    );
  return result ? { type: 'ok' } : { type: 'fail', error: 'compare' };
}

function noteUnused(
  node: AdapterNode,
  store: StoreOperations,
  operations: readonly string[],
): void {
  for (const [name, member] of Object.entries(store))
    if (typeof member === 'function' && name !== 'receive' && !operations.includes(name))
      node.note(`${name}() is never called. Add it to \`workload.mix\`.`);
}
