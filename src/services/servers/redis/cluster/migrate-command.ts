import {
  NOT_INTEGER,
  SYNTAX,
  error,
  notModelled,
  parseInteger,
  type ErrorReply,
} from '../../../../redis/index.ts';
import type { TypedReply } from '../resp-writer.ts';
import type { Session } from '../session.ts';
import type { ClusterMode } from './cluster-mode.ts';
import type { MigrationRequest } from './key-migration.ts';

const DEFAULT_TIMEOUT_MS = 1_000;

type Options = Pick<MigrationRequest, 'keys' | 'keepsKeys' | 'replaces' | 'password'>;

/** `MIGRATE host port key db timeout [COPY] [REPLACE] [AUTH password] [KEYS key...]` */
export function migrate(
  cluster: ClusterMode,
  session: Session,
  [host, port, key, databaseText, timeoutText, ...rest]: readonly string[],
): TypedReply | undefined {
  const { server, view, migration } = cluster;
  const options = parseOptions(key!, rest);
  if ('error' in options) return options;
  const [database, timeoutMs] = [parseInteger(databaseText!), parseInteger(timeoutText!)];
  if (database === null || timeoutMs === null) return NOT_INTEGER;
  const keys = options.keys.filter((name) => cluster.hasKey(name));
  if (keys.length === 0) return { simple: 'NOKEY' };
  const target = view.others.find(
    ({ address, node }) => address === host || server.env.nameOf(node) === host,
  );
  if (target === undefined || Number(port) !== server.settings.port)
    return notModelled('MIGRATE to anything but another node of the cluster');
  if (session.isExecuting) return notModelled('MIGRATE in a transaction');
  migration.start({
    ...options,
    keys,
    target,
    database: Number(database),
    timeoutMs: timeoutMs > 0 ? Math.min(Number(timeoutMs), 2 ** 31) : DEFAULT_TIMEOUT_MS,
    onDone: (reply) => {
      session.queueReply(reply);
    },
  });
  return undefined;
}

function parseOptions(key: string, args: readonly string[]): Options | ErrorReply {
  let options: Options = { keys: [key], keepsKeys: false, replaces: false, password: null };
  for (let at = 0; at < args.length; at += 1) {
    const option = args[at]!.toUpperCase();
    if (option === 'COPY') options = { ...options, keepsKeys: true };
    else if (option === 'REPLACE') options = { ...options, replaces: true };
    else if (option === 'AUTH' || option === 'AUTH2') {
      at += option === 'AUTH' ? 1 : 2;
      if (at >= args.length) return SYNTAX;
      if (option === 'AUTH2' && args[at - 1] !== 'default')
        return notModelled('MIGRATE as an ACL user');
      options = { ...options, password: args[at]! };
    } else if (option !== 'KEYS') return SYNTAX;
    else if (key === '') return { ...options, keys: args.slice(at + 1) };
    else
      return error(
        'ERR When using MIGRATE KEYS option, the key argument must be set to the empty string',
      );
  }
  return options;
}
