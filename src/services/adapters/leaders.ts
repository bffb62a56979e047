// The part that logs, stores and elections share: servers that exchange messages and lead terms.

import { fact, renderViolation } from '../../checker/index.ts';
import type {
  CampaignHints,
  InvariantDefinition,
  LaneState,
  MonitorContext,
  ServerView,
  SkippedCheck,
} from '../../protocols/index.ts';
import {
  IncarnationEnv,
  Operator,
  PLAIN_KILL,
  selectFaults,
  type ContextKey,
  type NodeId,
  type NodeProgram,
} from '../../sim/index.ts';
import { describeValue, omit } from '../../util/index.ts';
import { AdapterNode } from './adapter-node.ts';
import { connectOperator, type AdminOperations } from './admin.ts';
import type { AdapterContext, AdapterTransport } from './options.ts';

/** The argument of the `server` function of a replicated system. */
export interface ReplicaContext extends AdapterContext, AdapterTransport {
  /**
   * Optional. Call it with the term when this server becomes the leader, and with null when it
   * steps down. Repeated calls are harmless.
   */
  readonly lead: (term: number | null) => void;
}

/** The members that the result of any server may have. `receive` goes with `send`. */
export interface MessageReceiver {
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- its shape is the library's own
  receive?(from: string, message: any): unknown;
  /** Optional. Returns the data that `inspect` shows in `replay --step`. No other run calls it. */
  state?(): unknown;
}

/** The `state` of a server's node. */
export interface Replica {
  /** The term that it claims to lead, or null. */
  term: number | null;
  /** The last result of an election's `isLeader()`. */
  isLeader?: boolean;
  /** The number of commands that a log has applied. */
  applied?: number;
}

const HAS_LEADERS: ContextKey<boolean> = Symbol('some server has reported its role');

export const ELECTION_SAFETY: InvariantDefinition = {
  name: 'election-safety',
  statement: 'A term has at most one leader.',
  source: 'Raft, Figure 3',
};

/** A wide mix of faults seldom makes two candidates compete, or lets a deposed leader return. */
export const ELECTION_FOCUSES: CampaignHints['focuses'] = [
  {
    name: 'deposed leaders',
    config: {},
    kinds: selectFaults(['isolates', 'hits-servers'], [...PLAIN_KILL, 'hits-leader']),
  },
  {
    name: 'repeated votes',
    config: {},
    kinds: selectFaults(
      ['splits-servers'],
      ['isolates', 'hits-leader'],
      ['duplicates-messages', 'hits-servers'],
    ),
  },
  {
    name: 'late votes',
    config: {},
    kinds: selectFaults(
      ['holds-messages', 'hits-servers'],
      ['delays-messages', 'hits-servers'],
      ['isolates', 'hits-leader'],
      ['long', 'hits-servers', '!restarts'],
    ),
  },
];

export class LeaderMonitor {
  readonly #context: MonitorContext;
  readonly #leaders = new Map<number, NodeId>();

  constructor(context: MonitorContext) {
    this.#context = context;
  }

  onLeader(node: NodeId, term: number): void {
    const other = this.#leaders.get(term) ?? node;
    this.#leaders.set(term, other);
    if (other === node) return;
    const { report, nameOf } = this.#context;
    const { name } = ELECTION_SAFETY;
    const message = fact`${nameOf(other)} and ${nameOf(node)} were both the leader of term ${term}.`;
    report({
      invariant: name,
      nodes: [other, node],
      subject: { kind: 'election', term },
      ...renderViolation({ kind: name, ...message }),
    });
  }

  listSkipped(): SkippedCheck[] {
    return this.#leaders.size > 0
      ? []
      : [{ property: ELECTION_SAFETY.name, reason: 'no server called lead(term)' }];
  }
}

/** Calls the export `server`, and connects it to the transport, the monitor and the operator. */
export async function startReplica<Server extends MessageReceiver>(
  node: AdapterNode<LeaderMonitor>,
  replica: Replica,
  members: object,
  required: readonly string[],
): Promise<Server> {
  const { env } = node;
  node.state = replica;
  const lead = (term: number | null): void => {
    if (term !== null && !Number.isFinite(term))
      node.reject(
        `lead() got ${describeValue(term)}`,
        'Pass the term as a number, or null after stepping down',
      );
    if (term === replica.term || node.hasEnded) return;
    replica.term = term;
    IncarnationEnv.hostOf(env).simulation.context.getOrCreate(HAS_LEADERS, () => true);
    if (term === null) {
      env.tell?.(() => fact`steps down`);
      return;
    }
    env.mark('leader', { term });
    node.monitor?.onLeader(env.id, term);
    Operator.find(IncarnationEnv.hostOf(env).simulation)?.onLeader(env.id);
  };
  const server = await startPeer<Server>(node, 'server', { lead, ...members }, required);
  connectOperator(node, server as AdminOperations | undefined, required);
  return server;
}

/** Calls an export with `send`, and passes the messages that arrive to its `receive`. */
export async function startPeer<Peer extends MessageReceiver>(
  node: AdapterNode,
  name: string,
  members: object,
  required: readonly string[],
): Promise<Peer> {
  const { transport } = node;
  const peer = await node.start<Peer | undefined>(
    name,
    { send: transport.send, ...members },
    required,
  );
  transport.onMessage = (from, message) =>
    typeof peer?.receive === 'function'
      ? peer.receive(from, message)
      : node.reject(
          `the adapter calls send(), but ${name}() returned no function \`receive\``,
          'Add `receive(from, message)` to its result',
        );
  return peer!;
}

const findReplica = (program: NodeProgram): Replica | undefined =>
  program instanceof AdapterNode ? (program.state as Replica | undefined) : undefined;

export function readReplicaLane(program: NodeProgram): LaneState | null {
  const replica = findReplica(program);
  if (replica === undefined || !(program instanceof AdapterNode)) return null;
  const { term, isLeader = term !== null } = replica;
  const { context } = IncarnationEnv.hostOf(program.env).simulation;
  const hasRoles = replica.isLeader !== undefined || context.get(HAS_LEADERS) === true;
  if (!hasRoles)
    return { tone: 'rest', role: 'up', label: '', fields: omit({ ...replica }, 'term') };
  return !isLeader
    ? { tone: 'rest', role: 'follower', label: '', fields: { ...replica } }
    : {
        tone: 'lead',
        role: 'leader',
        label: term === null ? '' : `t${term}`,
        fields: { ...replica },
      };
}

export const LEADER_TEXTS = {
  leader: ['becomes leader', 'becomes leader[ in term {term}]'],
} as const;

export const REPLICA_VIEW: ServerView = {
  // A fault that aims at a follower may hit any replica that does not lead.
  role: (program) => {
    const role = readReplicaLane(program)?.role;
    return role === undefined ? 'up' : role === 'leader' ? role : 'follower';
  },
  rank: (program) => findReplica(program)?.term ?? 0,
  describe: (program) => {
    const { role = 'up', label = '' } = readReplicaLane(program) ?? {};
    const applied = findReplica(program)?.applied;
    return [role, label, applied === undefined ? '' : `applied ${applied}`]
      .filter(Boolean)
      .join(' ');
  },
};
