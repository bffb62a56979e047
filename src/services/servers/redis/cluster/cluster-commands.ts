import {
  NOT_INTEGER,
  OK,
  SYNTAX,
  error,
  notModelled,
  parseInteger,
  wrongArity,
  type ErrorReply,
} from '../../../../redis/index.ts';
import type { TypedReply } from '../resp-writer.ts';
import type { ServerCommand } from '../server-command.ts';
import type { ClusterMode } from './cluster-mode.ts';
import type { ClusterNode } from './cluster-view.ts';
import { describeNode, describeShards, describeSlots, describeState } from './descriptions.ts';
import { getKeySlot, SLOT_COUNT } from './hash-slots.ts';
import { migrate } from './migrate-command.ts';

type Run = (cluster: ClusterMode, args: readonly string[]) => TypedReply;

/** The members of a simulated cluster are fixed, and every slot has an owner. */
const UNSUPPORTED = new Set(
  'ADDSLOTS ADDSLOTSRANGE DELSLOTS DELSLOTSRANGE FLUSHSLOTS FORGET HELP LINKS MEET MYSHARDID RESET SLOT-STATS'.split(
    ' ',
  ),
);

const subcommands: ReadonlyMap<string, readonly [minArgs: number, maxArgs: number, Run]> = new Map(
  Object.entries<readonly [number, number, Run]>({
    BUMPEPOCH: [
      0,
      0,
      ({ view }) => ({
        simple: `${view.bumpEpoch() ? 'BUMPED' : 'STILL'} ${view.myself.configEpoch}`,
      }),
    ],
    'COUNT-FAILURE-REPORTS': [
      1,
      1,
      (cluster, [id]) => withNode(cluster, id!, (node) => cluster.detector.countReports(node)),
    ],
    COUNTKEYSINSLOT: [1, 1, countKeysInSlot],
    FAILOVER: [0, Infinity, failover],
    GETKEYSINSLOT: [2, 2, getKeysInSlot],
    INFO: [0, 0, (cluster) => ({ text: describeState(cluster) })],
    KEYSLOT: [1, 1, (_, [key]) => getKeySlot(key!)],
    MYID: [0, 0, ({ view }) => view.myself.id],
    NODES: [
      0,
      0,
      (cluster) => ({
        text: cluster
          .listNodes()
          .map((node) => `${describeNode(cluster, node)}\n`)
          .join(''),
      }),
    ],
    REPLICAS: [1, 1, listReplicas],
    REPLICATE: [1, 1, replicate],
    // Every change is saved at once.
    SAVECONFIG: [0, 0, () => OK],
    'SET-CONFIG-EPOCH': [
      1,
      1,
      () =>
        error(
          'ERR The user can assign a config epoch only when the node does not know any other node.',
        ),
    ],
    SETSLOT: [2, Infinity, setSlot],
    SHARDS: [0, 0, describeShards],
    SLAVES: [1, 1, listReplicas],
    SLOTS: [0, 0, describeSlots],
  }),
);

/** Creates the commands that only a cluster node has, or that it handles differently. */
export function createClusterCommands(cluster: ClusterMode): ReadonlyMap<string, ServerCommand> {
  const forbid = (minArgs: number, maxArgs: number, text: string): ServerCommand => ({
    arity: [minArgs, maxArgs],
    run: () => error(`ERR ${text}`),
  });
  const setFlag = (flag: 'isAsking' | 'readsFromReplica', value: boolean): ServerCommand => ({
    arity: [0, 0],
    run: (_, session) => {
      session[flag] = value;
      return OK;
    },
  });
  return new Map(
    Object.entries<ServerCommand>({
      ASKING: setFlag('isAsking', true),
      CLUSTER: { arity: [1, Infinity], run: (_server, _session, args) => run(cluster, args) },
      FAILOVER: forbid(
        0,
        Infinity,
        'FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.',
      ),
      MIGRATE: { arity: [5, Infinity], run: (_, session, args) => migrate(cluster, session, args) },
      MOVE: forbid(2, 2, 'MOVE is not allowed in cluster mode'),
      READONLY: setFlag('readsFromReplica', true),
      READWRITE: setFlag('readsFromReplica', false),
      REPLICAOF: forbid(2, 2, 'REPLICAOF not allowed in cluster mode.'),
      SELECT: {
        arity: [1, 1],
        run: (_server, _session, [index]) => {
          if (parseInteger(index!) === null) return NOT_INTEGER;
          return index === '0' ? OK : error('ERR SELECT is not allowed in cluster mode');
        },
      },
      SLAVEOF: forbid(2, 2, 'REPLICAOF not allowed in cluster mode.'),
      SWAPDB: forbid(2, 2, 'SWAPDB is not allowed in cluster mode'),
    }),
  );
}

function run(cluster: ClusterMode, [sub, ...args]: readonly string[]): TypedReply {
  const name = sub!.toUpperCase();
  if (UNSUPPORTED.has(name)) return notModelled(`CLUSTER ${name}`);
  const subcommand = subcommands.get(name);
  if (subcommand === undefined)
    return error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try CLUSTER HELP.`);
  const [minArgs, maxArgs, execute] = subcommand;
  if (args.length < minArgs || args.length > maxArgs)
    return wrongArity(`cluster|${name.toLowerCase()}`);
  const reply = execute(cluster, args);
  cluster.saveIfChanged();
  return reply;
}

function withNode(
  { view }: ClusterMode,
  id: string,
  then: (node: ClusterNode) => TypedReply,
  unknown = 'Unknown node',
): TypedReply {
  const node = view.nodes.find((candidate) => candidate.id === id);
  return node === undefined ? error(`ERR ${unknown} ${id}`) : then(node);
}

function isSlot(value: bigint | null): boolean {
  return value !== null && value >= 0 && value < SLOT_COUNT;
}

function countKeysInSlot(cluster: ClusterMode, [text]: readonly string[]): TypedReply {
  const slot = parseInteger(text!);
  if (slot === null) return NOT_INTEGER;
  return isSlot(slot) ? cluster.listKeys(Number(slot)).length : error('ERR Invalid slot');
}

function getKeysInSlot(cluster: ClusterMode, args: readonly string[]): TypedReply {
  const [slot = null, count = null] = args.map(parseInteger);
  if (slot === null || count === null) return NOT_INTEGER;
  if (!isSlot(slot) || count < 0) return error('ERR Invalid slot or number of keys');
  return cluster.listKeys(Number(slot)).slice(0, Number(count));
}

function listReplicas(cluster: ClusterMode, [id]: readonly string[]): TypedReply {
  return withNode(cluster, id!, (node) =>
    node.master === null
      ? cluster.view.getReplicas(node).map((replica) => describeNode(cluster, replica))
      : error('ERR The specified node is not a master'),
  );
}

function replicate(cluster: ClusterMode, [id]: readonly string[]): TypedReply {
  const { view, server, ownership } = cluster;
  return withNode(cluster, id!, (node) => {
    if (node === view.myself) return error("ERR Can't replicate myself");
    if (node.master !== null) return error('ERR I can only replicate a master, not a replica.');
    const isEmpty = !view.voters.includes(view.myself) && server.store(0).entries().length === 0;
    if (view.myself.master === null && !isEmpty)
      return error('ERR To set a master the node must be empty and without assigned slots.');
    ownership.follow(node);
    return OK;
  });
}

function failover(
  { view, elections, ownership }: ClusterMode,
  args: readonly string[],
): TypedReply {
  if (args.length > 1)
    return error(
      "ERR unknown subcommand or wrong number of arguments for 'FAILOVER'. Try CLUSTER HELP.",
    );
  const option = args[0]?.toUpperCase();
  if (option !== undefined && option !== 'FORCE' && option !== 'TAKEOVER') return SYNTAX;
  const { master } = view.myself;
  if (master === null) return error('ERR You should send CLUSTER FAILOVER to a replica');
  if (option === undefined && master.health !== 'ok')
    return error('ERR Master is down or failed, please use CLUSTER FAILOVER FORCE');
  if (option === 'TAKEOVER') {
    view.bumpEpoch();
    ownership.replaceMaster();
  } else elections.startManualFailover(option === 'FORCE');
  return OK;
}

function setSlot(cluster: ClusterMode, [text, keyword, ...rest]: readonly string[]): TypedReply {
  const { view } = cluster;
  if (view.myself.master !== null) return error('ERR Please use SETSLOT only with masters.');
  if (!isSlot(parseInteger(text!))) return error('ERR Invalid or out of range slot');
  const slot = Number(text);
  const action = keyword!.toUpperCase();
  const isMine = view.getOwner(slot) === view.myself;
  view.isDirty = true;
  if (action === 'STABLE' && rest.length === 0) {
    view.migrating.delete(slot);
    view.importing.delete(slot);
    return OK;
  }
  if (!['MIGRATING', 'IMPORTING', 'NODE'].includes(action) || rest.length !== 1)
    return error('ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP');
  if (action === 'MIGRATING' && !isMine) return error(`ERR I'm not the owner of hash slot ${slot}`);
  if (action === 'IMPORTING' && isMine)
    return error(`ERR I'm already the owner of hash slot ${slot}`);
  const apply = (node: ClusterNode): TypedReply => {
    if (node.master !== null) return error('ERR Target node is not a master');
    if (action === 'NODE') return assignSlot(cluster, slot, node) ?? OK;
    (action === 'MIGRATING' ? view.migrating : view.importing).set(slot, node);
    return OK;
  };
  return withNode(
    cluster,
    rest[0]!,
    apply,
    action === 'NODE' ? undefined : "I don't know about node",
  );
}

function assignSlot(cluster: ClusterMode, slot: number, node: ClusterNode): ErrorReply | null {
  const { view, ownership } = cluster;
  const isLeaving = view.getOwner(slot) === view.myself && node !== view.myself;
  if (isLeaving && cluster.listKeys(slot).length > 0)
    return error(
      `ERR Can't assign hashslot ${slot} to a different node while I still hold keys for this hash slot.`,
    );
  ownership.assign(slot, node);
  return null;
}
