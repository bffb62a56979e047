import type { NodeEnv, NodeId, Task } from '../../sim/engine/env.ts';
import { answerIn, type Answer, type Join } from './messages.ts';

/** Longer than any caller's timeout. */
const LONGEST_WAIT_US = 60_000_000;

interface Meeting {
  /** The number of tasks that have started to wait and have not received the result. */
  expected: number;
  readonly waiting: number[];
  answer: Answer | null;
}

/**
 * Lets the tasks of one process wait for another task's result. A task can only wait for a message,
 * so each waiter calls its own node.
 */
export class Meetings {
  readonly #env: NodeEnv;
  readonly #open = new Map<number, Meeting>();
  #last = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  begin(): number {
    this.#last += 1;
    this.#open.set(this.#last, { expected: 0, waiting: [], answer: null });
    return this.#last;
  }

  *answerOf(meeting: number): Task<Answer> {
    this.#open.get(meeting)!.expected += 1;
    const question: Join = { type: 'Join', meeting };
    const result = yield* this.#env.call<Answer>(this.#env.id, question, LONGEST_WAIT_US);
    return answerIn(result);
  }

  /** Handles a {@link Join} message. */
  joined({ meeting }: Join, from: NodeId, replyTo: number): void {
    const open = this.#open.get(meeting);
    // The network may duplicate a `Join`.
    if (from !== this.#env.id || open === undefined) return;
    open.waiting.push(replyTo);
    this.#tell(meeting, open);
  }

  end(meeting: number, answer: Answer): void {
    const open = this.#open.get(meeting)!;
    open.answer = answer;
    this.#tell(meeting, open);
  }

  #tell(meeting: number, open: Meeting): void {
    if (open.answer === null) return;
    for (const replyTo of open.waiting.splice(0)) {
      open.expected -= 1;
      this.#env.reply(this.#env.id, replyTo, open.answer);
    }
    if (open.expected <= 0) this.#open.delete(meeting);
  }
}
