import { error, matchesGlob, notModelled } from '../../../redis/index.ts';
import type { RedisServer } from './redis-server.ts';
import type { ServerCommand } from './server-command.ts';
import type { Session } from './session.ts';

type Kind = 'channels' | 'patterns';

export const publishingCommands: Readonly<Record<string, ServerCommand>> = {
  SUBSCRIBE: createSubscribeCommand('subscribe', 'channels'),
  PSUBSCRIBE: createSubscribeCommand('psubscribe', 'patterns'),
  UNSUBSCRIBE: createUnsubscribeCommand('unsubscribe', 'channels'),
  PUNSUBSCRIBE: createUnsubscribeCommand('punsubscribe', 'patterns'),
  PUBSUB: {
    arity: [1, Infinity],
    run: ({ channels }, _, [sub, ...args]) => {
      switch (sub!.toUpperCase()) {
        case 'CHANNELS':
          return channels.names().filter((name) => matchesGlob(args[0] ?? '*', name));
        case 'NUMSUB':
          return args.flatMap((name) => [name, channels.countSubscribers(name)]);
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

function createSubscribeCommand(replyType: string, kind: Kind): ServerCommand {
  return {
    arity: [1, Infinity],
    run: (server, session, names) => {
      for (const name of names) {
        server.channels.add(kind, name, session);
        sendConfirmation(session, replyType, name);
      }
      return undefined;
    },
  };
}

/**
 * Without arguments, unsubscribes from everything. A client without subscriptions still gets one
 * reply.
 */
function createUnsubscribeCommand(replyType: string, kind: Kind): ServerCommand {
  return {
    arity: [0, Infinity],
    run: (server: RedisServer, session, names) => {
      const left = names.length > 0 ? names : [...session[kind]];
      for (const name of left) {
        server.channels.remove(kind, name, session);
        sendConfirmation(session, replyType, name);
      }
      if (left.length === 0) sendConfirmation(session, replyType, null);
      return undefined;
    },
  };
}

function sendConfirmation(session: Session, replyType: string, name: string | null): void {
  session.queueReply({ push: [replyType, name, session.channels.size + session.patterns.size] });
}
