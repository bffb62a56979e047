import type { RedisServer } from './redis-server.ts';
import type { TypedReply } from './resp-writer.ts';
import type { Session } from './session.ts';

/** The Redis version that the server reports. */
export const VERSION = '7.0.15';

/** A command that needs access to the client or the server, and not just the data. */
export interface ServerCommand {
  /** Minimum and maximum number of arguments, not counting the command name. */
  readonly arity: readonly [least: number, greatest: number];
  /** Returns undefined if the reply has already been sent or will be sent later. */
  readonly run: (
    server: RedisServer,
    session: Session,
    args: readonly string[],
  ) => TypedReply | undefined;
}
