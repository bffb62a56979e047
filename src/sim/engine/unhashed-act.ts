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
