import {
  NIL,
  NOT_INTEGER,
  RedisStore,
  error,
  formatStreamId,
  parseInteger,
  parseStreamRequest,
  strtod,
} from '../../../redis/index.ts';
import type { RedisServer } from './redis-server.ts';
import { ACKS } from './replication/replication.ts';
import type { TypedReply } from './resp-writer.ts';
import type { ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';
import { toTypedReply } from './typed-replies.ts';

/** A command that blocks on these keys until `attempt` returns a reply. */
interface Blocking {
  readonly keys: readonly string[];
  /** Returns null if there is no data. */
  readonly attempt: () => TypedReply | null;
  readonly timeoutUs: number;
  /** The reply on timeout. */
  readonly timeoutReply: TypedReply;
  /** The reply inside EXEC, where commands never block. Defaults to `timeoutReply`. */
  readonly execReply?: TypedReply;
}

const NIL_LIST: TypedReply = { nilList: true };

/** Commands that block until data is available. */
export const blockingCommands: Readonly<Record<string, ServerCommand>> = {
  BLPOP: createBlockingPop('LPOP'),
  BRPOP: createBlockingPop('RPOP'),
  BZPOPMIN: createBlockingPop('ZPOPMIN'),
  BZPOPMAX: createBlockingPop('ZPOPMAX'),
  BLMOVE: createBlockingMove('LMOVE', 5),
  BRPOPLPUSH: createBlockingMove('RPOPLPUSH', 3),
  BLMPOP: createBlockingMultiPop('LMPOP'),
  BZMPOP: createBlockingMultiPop('ZMPOP'),
  XREAD: createStreamRead('xread', 3),
  XREADGROUP: createStreamRead('xreadgroup', 6),
  WAIT: { arity: [2, 2], run: waitForReplicas },
};

/** Whether a command has Redis' `write` flag. The name is in upper case. */
export function isWriteCommand(name: string): boolean {
  const isBlockingPop = name.startsWith('B') && Object.hasOwn(blockingCommands, name);
  return isBlockingPop || RedisStore.isWriteCommand(name);
}

function waitForReplicas(
  server: RedisServer,
  session: Session,
  args: readonly string[],
): TypedReply | undefined {
  const { replication } = server;
  if (replication !== null && replication.primary !== null)
    return error(
      'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.',
    );
  const [wanted, timeoutMs] = [parseInteger(args[0]!), parseInteger(args[1]!)];
  if (wanted === null) return NOT_INTEGER;
  if (timeoutMs === null) return error('ERR timeout is not an integer or out of range');
  if (timeoutMs < 0n) return error('ERR timeout is negative');
  const { offset } = session;
  const count = (): number =>
    replication?.listReplicas().filter((replica) => replica.offset >= offset).length ?? 0;
  if (count() >= wanted || session.isExecuting) return count();
  const waiting = {
    keys: [ACKS],
    attempt: () => (count() >= wanted ? count() : null),
    get timeoutReply() {
      return count();
    },
  };
  server.waiting.add(session, waiting, Math.min(Number(timeoutMs) * 1_000, 2 ** 50));
  replication?.requestAcks();
  return undefined;
}

/** `BLPOP key... timeout` pops from the first non-empty key. */
function createBlockingPop(commandName: string): ServerCommand {
  return {
    arity: [2, Infinity],
    run: (server, session, args) => {
      const keys = args.slice(0, -1);
      return blockWithTimeout(server, session, args.at(-1)!, (timeoutUs) => ({
        keys,
        timeoutUs,
        timeoutReply: NIL_LIST,
        attempt: () => {
          for (const key of keys) {
            const argv = [commandName, key];
            const reply = server.execute(session, argv);
            if (reply === null || (Array.isArray(reply) && reply.length === 0)) continue;
            const found = toTypedReply(argv, reply);
            return Array.isArray(found)
              ? [key, ...(found as readonly TypedReply[])]
              : typeof found === 'string'
                ? [key, found]
                : found;
          }
          return NIL;
        },
      }));
    },
  };
}

/** Creates a command of the form `BLMOVE source destination ... timeout`. */
function createBlockingMove(commandName: string, arity: number): ServerCommand {
  return {
    arity: [arity, arity],
    run: (server, session, args) =>
      blockWithTimeout(server, session, args.at(-1)!, (timeoutUs) => ({
        keys: [args[0]!],
        timeoutUs,
        timeoutReply: NIL_LIST,
        execReply: NIL,
        attempt: () => server.execute(session, [commandName, ...args.slice(0, -1)]),
      })),
  };
}

/** Creates a command of the form `BLMPOP timeout numkeys key... LEFT`. */
function createBlockingMultiPop(commandName: string): ServerCommand {
  return {
    arity: [4, Infinity],
    run: (server, session, [timeout, ...args]) =>
      blockWithTimeout(server, session, timeout!, (timeoutUs) => ({
        keys: args.slice(1, 1 + Number(args[0])),
        timeoutUs,
        timeoutReply: NIL_LIST,
        attempt: () => typedOrNull(server, session, [commandName, ...args]),
      })),
  };
}

/** Blocks if BLOCK is given. `$` is resolved to the stream's last ID when the command arrives. */
function createStreamRead(commandName: string, minArgs: number): ServerCommand {
  return {
    arity: [minArgs, Infinity],
    run: (server, session, args) => {
      const request = parseStreamRequest(commandName, args);
      if ('error' in request) return request;
      const { streams, blockMs } = request;
      const ids = streams.map(([key, id]) => {
        if (id !== '$' || commandName !== 'xread') return id;
        const stored = server.store(session.database).live(key, server.nowMs())?.value;
        return typeof stored === 'object' && stored.kind === 'stream'
          ? formatStreamId(stored.last)
          : '0-0';
      });
      const argv = [commandName, ...args.slice(0, -streams.length), ...ids];
      const attempt = (): TypedReply | null => typedOrNull(server, session, argv);
      if (blockMs === null) return attempt() ?? NIL_LIST;
      const keys = streams.map(([key]) => key);
      return wait(server, session, {
        keys,
        attempt,
        timeoutUs: blockMs * 1_000,
        timeoutReply: NIL_LIST,
      });
    },
  };
}

function typedOrNull(
  server: RedisServer,
  session: Session,
  argv: readonly string[],
): TypedReply | null {
  const reply = server.execute(session, argv);
  return reply === null ? null : toTypedReply(argv, reply);
}

/** Parses a timeout in seconds and runs the blocking command. */
function blockWithTimeout(
  server: RedisServer,
  session: Session,
  timeout: string,
  describe: (timeoutUs: number) => Blocking,
): TypedReply | undefined {
  const timeoutS = strtod(timeout);
  if (timeoutS === null || !Number.isFinite(timeoutS))
    return error('ERR timeout is not a float or out of range');
  if (timeoutS < 0) return error('ERR timeout is negative');
  return wait(server, session, describe(Math.ceil(timeoutS * 1_000) * 1_000));
}

function wait(
  server: RedisServer,
  session: Session,
  {
    keys,
    attempt,
    timeoutUs,
    timeoutReply: timeoutReply,
    execReply: execReply = timeoutReply,
  }: Blocking,
): TypedReply | undefined {
  const now = attempt();
  if (now !== null) return now;
  if (session.isExecuting) return execReply;
  const scopedKeys = keys.map((key) => `${session.database} ${key}`);
  server.waiting.add(session, { keys: scopedKeys, attempt, timeoutReply: timeoutReply }, timeoutUs);
  return undefined;
}
