import type { Fact } from '../../util/index.ts';
import type { DiskChange } from './ports.ts';

/**
 * Something that a node does without a row in the trace. Only a replay that explains a failure
 * records it, so it costs other runs nothing.
 * @internal
 */
export type UnhashedAct =
  /** `delayUs` is null if the timer is cancelled. */
  | { readonly kind: 'timer'; readonly name: string; readonly delayUs: number | null }
  | { readonly kind: 'sleep' | 'call'; readonly delayUs: number }
  | {
      readonly kind: 'append' | 'put' | 'truncate' | 'remove' | 'sync';
      readonly file: string;
      readonly argument: unknown;
    }
  | { readonly kind: 'told'; readonly text: Fact };

/**
 * A call of a process on a TCP connection, or the news that it gets of one.
 * @internal
 */
export interface SocketAct {
  readonly kind: 'write' | 'read' | 'end' | 'failure' | 'close';
  readonly connection: number;
  /** Whether this process opened the connection. */
  readonly isClient: boolean;
  readonly peer: number;
  /** The position of `bytes` in their stream. */
  readonly offset: number;
  readonly bytes: Uint8Array | undefined;
  /** The error code of a `failure`. */
  readonly code: string | undefined;
}

/**
 * Finds lines of the user's code, such as `raft.ts:41`, the innermost first.
 * @internal
 */
export interface LineFinder {
  /** Returns the lines that are running, or else those that started the running work. */
  findLines(): readonly string[];
  /** Returns only the lines that are running. */
  readStack(): readonly string[];
  /** Makes the lines that are running the origin of `work`, which runs in a later event. */
  bind(work: () => void): () => void;
  /** Returns a function that gives the line at which `handler` produced `returned`, once it has settled. */
  watchReturn(handler: unknown, returned: unknown): () => readonly string[];
}

/**
 * What happened to a file, with the contents that the trace lacks. Only an observer records it.
 * @internal
 */
export type FileAct =
  | {
      readonly kind: 'change';
      /** The current name without its directory, as in `brief`. It may end in ` (deleted)`. */
      readonly file: string;
      readonly brief: string;
      readonly change: DiskChange;
      readonly bytes: Uint8Array | undefined;
    }
  /** An `open-sync` follows the change that begins an asynchronous fsync. */
  | { readonly kind: 'failed-sync' | 'open-sync' }
  /** An asynchronous call was requested. It has no effect until it has run. */
  | { readonly kind: 'call'; readonly name: string; hasRun: boolean }
  /** A power loss changed the file. Missing contents mean that it does not exist. */
  | {
      readonly kind: 'loss';
      readonly file: string;
      readonly before: Uint8Array | undefined;
      readonly after: Uint8Array | undefined;
    };
