import { removeItem } from '../../util/index.ts';
import type { RandomStream } from '../engine/random.ts';
import type { InFlightMessage, SentMessage } from './link.ts';

interface Request {
  readonly type: string;
  readonly digest: number;
}

export interface WaitingCopy {
  readonly inFlight: InFlightMessage;
  /** The row of the trace at which the copy was made. */
  readonly cause: number;
  readonly sent: SentMessage | undefined;
  readonly expiresUs: number;
}

/** Some copies must be left for an identical request, which may come only after a restart. */
const SAME_TYPE_PPM = 500_000;
/** Older copies are lost, so that a long run takes no more time per message. */
const MAX_COPIES = 256;

/**
 * The copies of the replies on one link, each of which waits until its receiver asks again. A reply
 * is the first message after one in the other direction.
 */
export class WaitingCopies {
  readonly #copies: (WaitingCopy & { readonly request: Request })[] = [];
  #unanswered: Request | null = null;

  get expectsReply(): boolean {
    return this.#unanswered !== null;
  }

  /** Call it for each reply, with null if it is not copied. */
  onReply(copy: WaitingCopy | null): void {
    if (copy !== null) this.#copies.push({ ...copy, request: this.#unanswered! });
    if (this.#copies.length > MAX_COPIES) this.#copies.shift();
    this.#unanswered = null;
  }

  /** Returns the copy that is to arrive now: best, one of a reply to the very same request. */
  onRequest(request: Request, nowUs: number, stream: RandomStream): WaitingCopy | null {
    this.#unanswered = request;
    const similar = this.#copies.filter(
      (copy) => copy.request.type === request.type && copy.expiresUs >= nowUs,
    );
    const identical = similar.filter((copy) => copy.request.digest === request.digest);
    if (identical.length === 0 && (similar.length === 0 || !stream.chance(SAME_TYPE_PPM)))
      return null;
    const copy = identical.length > 0 ? stream.pick(identical) : similar.at(-1)!;
    removeItem(this.#copies, copy);
    return copy;
  }
}
