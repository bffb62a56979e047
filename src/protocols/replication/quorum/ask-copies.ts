import type { CallResult, Message, NodeEnv, NodeId } from '../../../sim/engine/env.ts';
import { andThen } from '../../kit/and-then.ts';

export interface Round<M extends Message> {
  readonly copies: readonly NodeId[];
  readonly message: Message;
  /** Number of responses that form a quorum. */
  readonly enough: number;
  /** Selects the responses that count toward the quorum. By default all do. */
  readonly counts?: (answer: M) => boolean;
  readonly timeoutUs: number;
  /** Called once, when a quorum has responded or every request has completed or timed out. */
  readonly then: (answers: ReadonlyMap<NodeId, M>) => void;
  /** Called for each response that arrives after `then`. */
  readonly late?: (copy: NodeId, answer: M) => void;
  readonly silent?: (copy: NodeId) => void;
}

/** Sends a request to several replicas in parallel and waits for a quorum. */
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
