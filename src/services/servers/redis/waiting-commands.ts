import { NIL, error, idText, streamRequest, strtod } from '../../../redis/index.ts';
import type { RedisServer } from './redis-server.ts';
import type { TypedReply } from './resp-writer.ts';
import type { ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';
import { typed } from './typed-replies.ts';

/** A command that blocks on these keys until `attempt` returns a reply. */
interface Blocking {
  readonly keys: readonly string[];
  /** Returns null if there is no data. */
  readonly attempt: () => TypedReply | null;
  readonly timeoutUs: number;
  /** The reply on timeout. */
  readonly missed: TypedReply;
  /** The reply inside EXEC, where commands never block. Defaults to `timeoutReply`. */
  readonly absent?: TypedReply;
}

const NIL_LIST: TypedReply = { nilList: true };

/** Commands that block until data is available. */
export const waitingCommands: Readonly<Record<string, ServerCommand>> = {
  BLPOP: popping('LPOP'),
  BRPOP: popping('RPOP'),
  BZPOPMIN: popping('ZPOPMIN'),
  BZPOPMAX: popping('ZPOPMAX'),
  BLMOVE: moving('LMOVE', 5),
  BRPOPLPUSH: moving('RPOPLPUSH', 3),
  BLMPOP: multiplePopping('LMPOP'),
  BZMPOP: multiplePopping('ZMPOP'),
  XREAD: readingStreams('xread', 3),
  XREADGROUP: readingStreams('xreadgroup', 6),
  WAIT: {
    arity: [2, 2],
    // The server never has replicas, so a positive count can only time out.
    run: (server, session, [count, timeout]) => {
      const timeoutMs = Number(timeout);
      if (Number(count) === 0) return 0;
      return wait(server, session, {
        keys: [],
        attempt: () => NIL,
        timeoutUs: timeoutMs * 1_000,
        missed: 0,
      });
    },
  },
};

/** `BLPOP key... timeout` pops from the first non-empty key. */
function popping(verb: string): ServerCommand {
  return {
    arity: [2, Infinity],
    run: (server, session, args) => {
      const keys = args.slice(0, -1);
      return blocking(server, session, args.at(-1)!, (timeoutUs) => ({
        keys,
        timeoutUs,
        missed: NIL_LIST,
        attempt: () => {
          for (const key of keys) {
            const words = [verb, key];
            const reply = server.execute(session, words);
            if (reply === null || (Array.isArray(reply) && reply.length === 0)) continue;
            const found = typed(words, reply);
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
function moving(verb: string, arity: number): ServerCommand {
  return {
    arity: [arity, arity],
    run: (server, session, args) =>
      blocking(server, session, args.at(-1)!, (timeoutUs) => ({
        keys: [args[0]!],
        timeoutUs,
        missed: NIL_LIST,
        absent: NIL,
        attempt: () => server.execute(session, [verb, ...args.slice(0, -1)]),
      })),
  };
}

/** Creates a command of the form `BLMPOP timeout numkeys key... LEFT`. */
function multiplePopping(verb: string): ServerCommand {
  return {
    arity: [4, Infinity],
    run: (server, session, [timeout, ...args]) =>
      blocking(server, session, timeout!, (timeoutUs) => ({
        keys: args.slice(1, 1 + Number(args[0])),
        timeoutUs,
        missed: NIL_LIST,
        attempt: () => typedOrNull(server, session, [verb, ...args]),
      })),
  };
}

/** Blocks if BLOCK is given. `$` is resolved to the stream's last ID when the command arrives. */
function readingStreams(verb: string, least: number): ServerCommand {
  return {
    arity: [least, Infinity],
    run: (server, session, args) => {
      const request = streamRequest(verb, args);
      if ('error' in request) return request;
      const { streams, blockMs } = request;
      const ids = streams.map(([key, id]) => {
        if (id !== '$' || verb !== 'xread') return id;
        const stored = server.store(session.database).live(key, server.nowMs())?.value;
        return typeof stored === 'object' && stored.kind === 'stream' ? idText(stored.last) : '0-0';
      });
      const words = [verb, ...args.slice(0, -streams.length), ...ids];
      const attempt = (): TypedReply | null => typedOrNull(server, session, words);
      if (blockMs === null) return attempt() ?? NIL_LIST;
      const keys = streams.map(([key]) => key);
      return wait(server, session, {
        keys,
        attempt,
        timeoutUs: blockMs * 1_000,
        missed: NIL_LIST,
      });
    },
  };
}

function typedOrNull(
  server: RedisServer,
  session: Session,
  words: readonly string[],
): TypedReply | null {
  const reply = server.execute(session, words);
  return reply === null ? null : typed(words, reply);
}

/** Parses a timeout in seconds and runs the blocking command. */
function blocking(
  server: RedisServer,
  session: Session,
  timeout: string,
  ask: (timeoutUs: number) => Blocking,
): TypedReply | undefined {
  const timeoutS = strtod(timeout);
  if (timeoutS === null || !Number.isFinite(timeoutS))
    return error('ERR timeout is not a float or out of range');
  if (timeoutS < 0) return error('ERR timeout is negative');
  return wait(server, session, ask(Math.ceil(timeoutS * 1_000) * 1_000));
}

function wait(
  server: RedisServer,
  session: Session,
  { keys, attempt, timeoutUs, missed, absent = missed }: Blocking,
): TypedReply | undefined {
  const now = attempt();
  if (now !== null) return now;
  if (session.isExecuting) return absent;
  const places = keys.map((key) => `${session.database} ${key}`);
  server.waiting.add(session, { keys: places, attempt, missed }, timeoutUs);
  return undefined;
}
