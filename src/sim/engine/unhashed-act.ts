import type { Fact } from '../../util/index.ts';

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
 * What happened to a file, with the contents that the trace lacks. Only an observer records it.
 * @internal
 */
export type FileAct =
  | {
      readonly kind: 'change';
      /** The current name without its directory, as in `brief`. It may end in ` (deleted)`. */
      readonly file: string;
      readonly brief: string;
      readonly bytes: Uint8Array | undefined;
    }
  | { readonly kind: 'failed-sync' }
  /** A power loss changed the file. Missing contents mean that it does not exist. */
  | {
      readonly kind: 'loss';
      readonly file: string;
      readonly before: Uint8Array | undefined;
      readonly after: Uint8Array | undefined;
    };
