import { hostStructuredClone } from '../../../sim/host/index.ts';
import { describeValue } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import { listAdminFunctions } from '../admin.ts';
import type { Contract, Perform } from '../contract.ts';
import {
  ELECTION_SAFETY,
  LeaderMonitor,
  readReplicaLane,
  LEADER_TEXTS,
  REPLICA_VIEW,
  startReplica,
} from '../leaders.ts';
import type { AdapterSettings } from '../options.ts';
import { createRetryingClient } from '../retries.ts';
import type { Reply, Request } from '../transport.ts';
import {
  callOperation,
  hasServerNodes,
  noteUnused,
  runsOnClients,
  type OperationAttempt,
} from './operations.ts';
import { chooseSessionScope } from './sessions.ts';
import { createStoreWorkload, STORE_MIX } from './store-workload.ts';

/** One attempt at an operation of the workload. */
export interface StoreRequest extends OperationAttempt {
  readonly key: string;
  /** The value to write. For `cas`, it is `[expected, next]`. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- it depends on the operation
  readonly value: any;
}

/**
 * One function for each operation of `workload.mix`. It returns the result: the value for `read`,
 * and a boolean for `cas`. After an exception or a timeout, the outcome counts as unknown.
 */
export type StoreOperations = Readonly<Record<string, (request: StoreRequest) => unknown>>;

/** In the built-in models, the results of these operations carry no information. */
const WITHOUT_RESULT: readonly string[] = ['write', 'put', 'set', 'enqueue', 'push'];
/** The same holds for these operations of a key-value store. */
const KV_WITHOUT_RESULT: readonly string[] = ['append', 'add', 'delete'];
const REGISTERS: readonly unknown[] = ['kv', 'register', 'cas-register'];
const KV_UPDATES: readonly string[] = ['cas', 'append', 'delete'];
const UNUSED_FIX = 'Add it to `workload.mix`';
export const ATTEMPT_TIMEOUTS = 2;
/** A TCP connection can back off for as long as the longest fault has lasted. */
const RECOVERY_TIMEOUTS = 40;

/** A store with one function for each operation, which runs on the clients or inside the servers. */
export function createStoreContract(settings: AdapterSettings): Contract<LeaderMonitor> {
  const workload = createStoreWorkload(settings);
  const { operations } = workload;
  const hasServers = hasServerNodes(settings);
  // Only the user's own mix may leave out an operation that the store has.
  const needed = settings.operations === undefined ? KV_UPDATES : [];
  const startServer = async (node: AdapterNode<LeaderMonitor>): Promise<void> => {
    const isEmbedded = !(await node.hasExport('client'));
    const store = await startReplica<StoreOperations>(
      node,
      { term: null },
      {},
      isEmbedded ? operations : [],
    );
    if (!isEmbedded) return;
    noteUnused(node, store, [...operations, ...listAdminFunctions()], UNUSED_FIX, needed);
    node.transport.onRequest = (request) => attempt(node, settings, store, node.env.name, request);
  };
  const startClient = async (node: AdapterNode): Promise<Perform> => {
    if (!operations.includes('read'))
      node.note('The workload has no `read`, so the final state is not checked.');
    const isEmbedded = !(await runsOnClients(node, settings, ['server']));
    const store = isEmbedded ? null : await node.start<StoreOperations>('client', {}, operations);
    if (store !== null) noteUnused(node, store, operations, UNUSED_FIX, needed);
    return createRetryingClient(node, {
      attempt: (server, request) =>
        store === null
          ? node.transport.request(server, request)
          : attempt(node, settings, store, server, request),
      sessions: chooseSessionScope(node, settings, isEmbedded),
      isRepeatable: () => false,
      checksRefusals: 'some',
      attemptMs: ATTEMPT_TIMEOUTS * node.timeoutMs,
    });
  };
  return {
    mix: STORE_MIX,
    readsMustAgree: true,
    durationInTimeouts: 15,
    ...(hasServers && { startServer }),
    startClient,
    monitor: { create: (context) => new LeaderMonitor(context) },
    workload,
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
    report: {
      view: REPLICA_VIEW,
      createLaneReader: () => readReplicaLane,
      markTexts: LEADER_TEXTS,
    },
  };
}

async function attempt(
  node: AdapterNode,
  settings: AdapterSettings,
  store: StoreOperations,
  server: string,
  { f, key, value }: Request,
): Promise<Reply> {
  const reply = await callOperation(node, f, server, (members) =>
    store[f]!({ ...members, key: key!, value: hostStructuredClone(value) }),
  );
  return reply.type === 'ok' ? parseResult(node, settings, f, reply.value) : reply;
}

function parseResult(
  node: AdapterNode,
  { model = 'kv', operations = [], generateValue }: AdapterSettings,
  f: string,
  result: unknown,
): Reply {
  const isRegister = REGISTERS.includes(model);
  if (typeof model === 'string' && WITHOUT_RESULT.includes(f)) return { type: 'ok' };
  if (isRegister && KV_WITHOUT_RESULT.includes(f)) return { type: 'ok' };
  const value = copyResult(node, f, result ?? null);
  if (f === 'cas') {
    if (typeof value !== 'boolean')
      node.reject(
        `cas() returned ${describeValue(result)}`,
        'Return true if the value matched, and otherwise false',
      );
    return value ? { type: 'ok' } : { type: 'fail', error: 'compare' };
  }
  if (!isRegister || generateValue !== undefined) return { type: 'ok', value };
  if (typeof value === 'object' && value !== null)
    node.reject(
      `${f}() returned ${describeValue(value)}`,
      'Return only the value that was written, or null if there is none, and throw after an error',
    );
  // Only numbers were written, and many stores return them as text.
  const isNumber = !operations.includes('append') && value === String(Number(value));
  return { type: 'ok', value: isNumber ? Number(value) : value };
}

/** The store may change its object later, and the history must keep what was returned. */
function copyResult(node: AdapterNode, f: string, result: unknown): unknown {
  if (typeof result !== 'object') return result;
  const fix = 'Return a JSON value, such as a number or an array';
  if (result instanceof Map || result instanceof Set)
    node.reject(`${f}() returned a ${result.constructor.name}`, fix);
  try {
    return JSON.parse(JSON.stringify(result));
  } catch (error) {
    return node.reject(`the result of ${f}() cannot be copied (${String(error)})`, fix);
  }
}
