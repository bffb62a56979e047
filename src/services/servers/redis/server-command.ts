import type { RedisServer } from './redis-server.ts';
import type { TypedReply } from './resp-writer.ts';
import type { Session } from './session.ts';

/** The Redis that this one answers as. */
export const VERSION = '7.0.15';

/** A command that needs more than the data: the client, or the server. */
export interface ServerCommand {
  /** Its least and greatest number of arguments, the verb not counted. */
  readonly arity: readonly [least: number, greatest: number];
  /** Undefined: the answer was given, or comes later. */
  readonly run: (
    server: RedisServer,
    session: Session,
    args: readonly string[],
  ) => TypedReply | undefined;
}
