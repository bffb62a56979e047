import { fact, describeValue } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { AdminOperations } from '../admin.ts';
import { startReplica, type MessageReceiver, type ReplicaContext } from '../leaders.ts';
import type { Reply, Request } from '../transport.ts';
import type { LogMonitor } from './log-monitor.ts';
import { decodeCommand, encodeCommand, StateMachine } from './state-machine.ts';

/** The argument of `server` in the contract `log`. */
export interface LogContext extends ReplicaContext {
  /**
   * Call it with each committed command, in order. After a restart, begin again with the first one,
   * or with `restore`. Leave out the library's own entries.
   */
  readonly apply: (command: string) => void;
  /** Returns the state after the commands that have been applied, for log compaction. */
  readonly snapshot: () => string;
  readonly restore: (snapshot: string) => void;
}

/** The result of `server` in the contract `log`. */
export interface LogServer extends MessageReceiver, AdminOperations {
  /** Tries to append a command. A server that cannot, such as a follower, throws or returns false. */
  propose(command: string): unknown;
  /**
   * Resolves once the applied state is fresh enough for a read, as with ReadIndex or a lease. It
   * refuses as `propose` does. Without it, reads go through the log.
   */
  prepareRead?(): unknown;
}

/** Runs the adapter's server, and serves the suite's clients from a state machine on its log. */
export async function startLogServer(node: AdapterNode<LogMonitor>): Promise<void> {
  const { monitor, env } = node;
  const machine = new StateMachine();
  const replica = { term: null, applied: 0 };
  const waiting = new Map<string, (reply: Reply) => void>();
  const apply = (command: string): void => {
    if (typeof command !== 'string' || command === '')
      node.reject(
        `apply() got ${describeValue(command)}`,
        "Pass the string that propose() received, and skip the library's own entries",
      );
    const request = decodeCommand(command);
    if (request === null) {
      const error = new TypeError(
        `apply() got ${describeValue(command)}, which no client proposed`,
      );
      // The library may catch it.
      node.reportError('apply', error);
      throw error;
    }
    const outcome = machine.apply(request);
    replica.applied = machine.applied;
    env.tell?.(() => fact`applies ${command} as command ${machine.applied}`);
    monitor?.onApply(env.id, machine.applied, command);
    waiting.get(request.id)?.(outcome);
    if (waiting.delete(request.id)) monitor?.responders.add(env.id);
  };
  const restore = (snapshot: string): void => {
    if (typeof snapshot !== 'string')
      node.reject(
        `restore() got ${describeValue(snapshot)}`,
        'Pass a string that snapshot() returned',
      );
    machine.restore(snapshot);
    env.tell?.(() => fact`restores a snapshot that ends with command ${machine.applied}`);
    replica.applied = machine.applied;
    monitor?.onRestore(env.id, machine.applied);
  };
  monitor?.onRestore(env.id, 0);
  monitor?.replicas.set(env.id, replica);
  const snapshot = (): string => {
    env.tell?.(() => fact`takes a snapshot that ends with command ${machine.applied}`);
    return machine.snapshot();
  };
  const members = { apply, restore, snapshot };
  const server = await startReplica<LogServer>(node, replica, members, ['propose']);

  const append = (request: Request): Promise<Reply> =>
    new Promise((resolve, reject) => {
      waiting.set(request.id, resolve);
      // A library may also refuse when it gives up, so the command can still be committed.
      findRefusal(node, 'propose', () => server.propose(encodeCommand(request))).then((refusal) => {
        if (refusal === null) return;
        if (waiting.get(request.id) === resolve) waiting.delete(request.id);
        resolve(refusal);
      }, reject);
    });
  node.transport.onRequest = async (request) => {
    if (request.f !== 'read' || server.prepareRead === undefined) return append(request);
    const refusal = await findRefusal(node, 'prepareRead', () => server.prepareRead!());
    return refusal ?? { type: 'ok', value: machine.read(request.key) };
  };
}

async function findRefusal(
  node: AdapterNode,
  member: string,
  call: () => unknown,
): Promise<Reply | null> {
  try {
    return (await call()) === false ? { type: 'info', error: `${member}() returned false` } : null;
  } catch (error) {
    return { type: 'info', error: node.logError(member, error) };
  }
}
