import { error, globs, notModelled } from '../../../redis/index.ts';
import type { RedisServer } from './redis-server.ts';
import type { ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';

type Kind = 'channels' | 'patterns';

export const publishingCommands: Readonly<Record<string, ServerCommand>> = {
  SUBSCRIBE: subscribes('subscribe', 'channels'),
  PSUBSCRIBE: subscribes('psubscribe', 'patterns'),
  UNSUBSCRIBE: unsubscribes('unsubscribe', 'channels'),
  PUNSUBSCRIBE: unsubscribes('punsubscribe', 'patterns'),
  PUBSUB: {
    arity: [1, Infinity],
    run: ({ channels }, _, [sub, ...args]) => {
      switch (sub!.toUpperCase()) {
        case 'CHANNELS':
          return channels.names().filter((name) => globs(args[0] ?? '*', name));
        case 'NUMSUB':
          return args.flatMap((name) => [name, channels.listenersOf(name)]);
        case 'NUMPAT':
          return channels.patterns;
        case 'SHARDCHANNELS':
        case 'SHARDNUMSUB':
        case 'HELP':
          return notModelled(`PUBSUB ${sub!.toUpperCase()}`);
        default:
          return error(`ERR unknown subcommand '${sub!.slice(0, 128)}'. Try PUBSUB HELP.`);
      }
    },
  },
};

function subscribes(word: string, kind: Kind): ServerCommand {
  return {
    arity: [1, Infinity],
    run: (server, session, names) => {
      for (const name of names) {
        server.channels.add(kind, name, session);
        tell(session, word, name);
      }
      return undefined;
    },
  };
}

/**
 * Without arguments, unsubscribes from everything. A client without subscriptions still gets one
 * reply.
 */
function unsubscribes(word: string, kind: Kind): ServerCommand {
  return {
    arity: [0, Infinity],
    run: (server: RedisServer, session, names) => {
      const left = names.length > 0 ? names : [...session[kind]];
      for (const name of left) {
        server.channels.remove(kind, name, session);
        tell(session, word, name);
      }
      if (left.length === 0) tell(session, word, null);
      return undefined;
    },
  };
}

function tell(session: Session, word: string, name: string | null): void {
  session.say({ push: [word, name, session.channels.size + session.patterns.size] });
}
