import type { TypedReply } from './resp-writer.ts';

/** A blocking command that found nothing so far. */
export interface Waiting {
  /** With their database before them. */
  readonly keys: readonly string[];
  /** Tries once more: null when there still is nothing. */
  readonly attempt: () => TypedReply | null;
  /** The answer when the time is over. */
  readonly missed: TypedReply;
}
