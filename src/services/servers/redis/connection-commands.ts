import {
  NOT_INTEGER,
  OK,
  error,
  parseInteger,
  notModelled,
  wrongArity,
} from '../../../redis/index.ts';
import { rejectUse } from '../unsupported.ts';
import { describeClient, killClients, listClients } from './client-filters.ts';
import type { RedisServer } from './redis-server.ts';
import type { TypedReply } from './resp-writer.ts';
import { VERSION, type ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';

const DATABASES = 16;
const WRONG_PASSWORD = error('WRONGPASS invalid username-password pair or user is disabled.');

/** Commands that affect the client's connection. */
export const connectionCommands: Readonly<Record<string, ServerCommand>> = {
  AUTH: { arity: [1, 2], run: auth },
  HELLO: { arity: [0, Infinity], run: hello },
  SELECT: {
    arity: [1, 1],
    run: (_, session, [text]) => {
      const index = parseInteger(text!);
      if (index === null) return NOT_INTEGER;
      if (index < 0n || index >= DATABASES) return error('ERR DB index is out of range');
      session.database = Number(index);
      return OK;
    },
  },
  PING: {
    arity: [0, Infinity],
    run: (server, session, args) => {
      if (session.isSubscribed && session.protocol === 2) return ['pong', args[0] ?? ''];
      return server.execute(session, ['PING', ...args]);
    },
  },
  ECHO: { arity: [1, 1], run: (_server, _session, [text]) => text! },
  QUIT: {
    arity: [0, Infinity],
    run: (_, session) => {
      session.isClosing = true;
      return OK;
    },
  },
  RESET: {
    arity: [0, 0],
    run: (server, session) => {
      server.channels.removeAll(session);
      session.unwatchAll();
      session.transaction = null;
      session.database = 0;
      session.name = '';
      session.readsFromReplica = false;
      session.protocol = 2;
      session.isAuthenticated = server.settings.password === null;
      return { simple: 'RESET' };
    },
  },
  CLIENT: { arity: [1, Infinity], run: client },
};

function auth(server: RedisServer, session: Session, args: readonly string[]): TypedReply {
  const { password } = server.settings;
  if (password === null && args.length === 1)
    return error(
      'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    );
  const [name, sentPassword] = args.length === 1 ? ['default', args[0]] : args;
  if (name !== 'default')
    rejectUse(
      session.link,
      'Redis ACL users',
      'Leave the user name out of the connection settings.',
    );
  if (name !== 'default' || (password !== null && sentPassword !== password)) return WRONG_PASSWORD;
  session.isAuthenticated = true;
  return OK;
}

function hello(
  server: RedisServer,
  session: Session,
  [version, ...options]: readonly string[],
): TypedReply {
  const protocol = version === undefined ? session.protocol : Number(version);
  if (protocol !== 2 && protocol !== 3)
    return parseInteger(version!) === null
      ? error('ERR Protocol version is not an integer or out of range')
      : error('NOPROTO unsupported protocol version');
  for (let at = 0; at < options.length; at += 1) {
    const keyword = options[at]!.toUpperCase();
    if (keyword === 'AUTH' && at + 2 < options.length) {
      const reply = auth(server, session, options.slice(at + 1, at + 3));
      if (reply !== OK) return reply;
      at += 2;
    } else if (keyword === 'SETNAME' && at + 1 < options.length) {
      at += 1;
      session.name = options[at]!;
    } else return error(`ERR Syntax error in HELLO option '${options[at]!}'`);
  }
  if (!session.isAuthenticated)
    return error(
      'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
    );
  session.protocol = protocol;
  const role = (server.replication?.primary ?? null) === null ? 'master' : 'replica';
  return {
    map: [
      ['server', 'redis'],
      ['version', VERSION],
      ['proto', protocol],
      ['id', session.id],
      ['mode', server.mode.name],
      ...(server.mode.name === 'sentinel' ? [] : [['role', role] as const]),
      ['modules', []],
    ],
  };
}

/** CLIENT subcommands of Redis 7.0 that are not simulated. */
const UNSUPPORTED_CLIENT_SUBCOMMANDS = [
  'CACHING',
  'GETREDIR',
  'NO-EVICT',
  'REPLY',
  'TRACKING',
  'TRACKINGINFO',
  'HELP',
];

function client(
  server: RedisServer,
  session: Session,
  [sub, ...args]: readonly string[],
): TypedReply {
  const keyword = sub!.toUpperCase();
  switch (keyword) {
    case 'ID':
      return session.id;
    case 'GETNAME':
      return session.name === '' ? null : session.name;
    case 'SETNAME':
      if (/[^!-~]/.test(args[0] ?? ''))
        return error('ERR Client names cannot contain spaces, newlines or special characters.');
      session.name = args[0] ?? '';
      return OK;
    case 'INFO':
      return { text: describeClient(server, session) };
    case 'LIST':
      return listClients(server, args);
    case 'KILL':
      return killClients(server, session, args);
    case 'PAUSE':
      return pause(server, args);
    case 'UNPAUSE':
      server.pauses.end('client');
      return OK;
    case 'UNBLOCK':
      return unblock(server, args);
    default:
      return UNSUPPORTED_CLIENT_SUBCOMMANDS.includes(keyword)
        ? notModelled(`CLIENT ${keyword}`)
        : error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try CLIENT HELP.`);
  }
}

function pause(server: RedisServer, args: readonly string[]): TypedReply {
  if (args.length === 0 || args.length > 2) return wrongArity('client|pause');
  const scope = args[1]?.toLowerCase() ?? 'all';
  if (scope !== 'all' && scope !== 'write')
    return error('ERR CLIENT PAUSE mode must be WRITE or ALL');
  const timeoutMs = parseInteger(args[0]!);
  if (timeoutMs === null) return error('ERR timeout is not an integer or out of range');
  if (timeoutMs < 0) return error('ERR timeout is negative');
  server.pauses.begin('client', scope, Math.min(Number(timeoutMs), 2 ** 31));
  return OK;
}

function unblock(server: RedisServer, [id = '', how = 'TIMEOUT']: readonly string[]): TypedReply {
  if (parseInteger(id) === null) return NOT_INTEGER;
  const other = server.sessions.get(Number(id));
  if (other?.waiting === null || other === undefined) return 0;
  if (how.toUpperCase() === 'ERROR')
    other.waiting = {
      ...other.waiting,
      timeoutReply: error('UNBLOCKED client unblocked via CLIENT UNBLOCK'),
    };
  server.waiting.timeOut(other);
  return 1;
}
