import {
  OK,
  error,
  parseStreamRequest,
  type ErrorReply,
  type Reply,
} from '../../../redis/index.ts';
import { describeUse, rejectUse } from '../unsupported.ts';
import type { ScriptEvents } from './lua-scripts.ts';
import type { RedisServer } from './redis-server.ts';
import type { ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';
import { reportIfUnsupported } from './unsupported.ts';

const createReadOnlyCommand = (name: string): ServerCommand => ({
  arity: [2, Infinity],
  run: (server, session, args) =>
    server.scripts.withoutWrites(() => server.execute(session, [name, ...args])),
});

export const scriptCommands: Readonly<Record<string, ServerCommand>> = {
  EVAL_RO: createReadOnlyCommand('EVAL'),
  EVALSHA_RO: createReadOnlyCommand('EVALSHA'),
};

/** Connects the scripts to their server, and to the client whose command is running. */
export function createScriptEvents(server: RedisServer, getCaller: () => Session): ScriptEvents {
  return {
    log: (text) => {
      server.env.log(() => text);
    },
    onCommandError: (argv, reply) => {
      reportIfUnsupported(getCaller().link, argv, reply);
    },
    onUnsupported: (feature) => {
      rejectUse(getCaller().link, `${feature} in a Redis Lua script`);
    },
    onEndless: () => {
      const { link } = getCaller();
      const advice = 'The server treats it as a script that never ends, and replies with BUSY.';
      link.host.simulation.limits.tolerate(
        describeUse(link, 'a very long Redis Lua script', advice),
      );
    },
    isWrite: (argv) => server.isWrite(argv),
    checkFlags: (flags) => checkFlags(server, flags),
    intercept: (argv, slotKeys) => intercept(server, getCaller(), argv, slotKeys),
    kill: () => server.availability.killScript(),
  };
}

function checkFlags(
  { mode, replication, writeError }: RedisServer,
  flags: readonly string[],
): ErrorReply | null {
  if (mode.name === 'cluster' && flags.includes('no-cluster'))
    return error("ERR Can not run script on cluster, 'no-cluster' flag is set.");
  if (flags.includes('no-writes')) return null;
  return (replication?.primary ?? null) === null
    ? writeError
    : error('READONLY Can not run script with write flag on readonly replica');
}

function intercept(
  server: RedisServer,
  session: Session,
  argv: readonly string[],
  slotKeys: string[] | null,
): Reply | undefined {
  const name = argv[0]!.toUpperCase();
  // Lock libraries select the database that they are already in. A switch is not simulated.
  if (name === 'SELECT' && argv.length === 2 && argv[1] === String(session.database)) return OK;
  if (name === 'XREAD' || name === 'XREADGROUP') {
    const request = parseStreamRequest(name.toLowerCase(), argv.slice(1));
    if ('blockMs' in request && request.blockMs !== null)
      return error(`ERR ${argv[0]!} command is not allowed with BLOCK option from scripts`);
  }
  // The store's READONLY takes precedence over the cluster's errors.
  if (server.writeError !== null && server.isWrite(argv)) return undefined;
  const refusal = server.mode.checkScriptCommand?.(session, argv, slotKeys) ?? null;
  if (refusal !== null) return refusal;
  if (name === 'FLUSHALL') return server.flushAll(session, argv.slice(1));
  return name === 'SPUBLISH' && argv.length === 3
    ? server.publishToShard(argv[1]!, argv[2]!)
    : undefined;
}
