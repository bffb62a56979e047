import type { CallResult, Message, NodeEnv, NodeId } from '../../../sim/engine/env.ts';
import { andThen } from '../../kit/and-then.ts';

export interface Round<M extends Message> {
  readonly copies: readonly NodeId[];
  readonly message: Message;
  /** So many answers are enough. */
  readonly enough: number;
  /** Which ones count for that; absent: all. */
  readonly counts?: (answer: M) => boolean;
  readonly timeoutUs: number;
  /** Called once: with enough answers, or with all there are when the others had their time. */
  readonly then: (answers: ReadonlyMap<NodeId, M>) => void;
  /** An answer after that. */
  readonly late?: (copy: NodeId, answer: M) => void;
  readonly silent?: (copy: NodeId) => void;
}

/** Asks several copies at once. */
export function askCopies<M extends Message>(env: NodeEnv, round: Round<M>): void {
  const answers = new Map<NodeId, M>();
  /* eslint-disable snapshots/no-closure-state -- only suspended tasks change these */
  let left = round.copies.length;
  let counted = 0;
  let isOver = false;
  /* eslint-enable snapshots/no-closure-state */
  const answered = (copy: NodeId, result: CallResult<M>): void => {
    left -= 1;
    if (!result.ok) round.silent?.(copy);
    else if (isOver) round.late?.(copy, result.message);
    else {
      answers.set(copy, result.message);
      if (round.counts?.(result.message) !== false) counted += 1;
    }
    if (isOver || (counted < round.enough && left > 0)) return;
    isOver = true;
    round.then(answers);
  };
  for (const copy of round.copies)
    env.spawn(
      andThen(env.call<M>(copy, round.message, round.timeoutUs), (result) => {
        answered(copy, result);
      }),
    );
}
