import { extendProtocol, type Message, type NodeId } from 'splitbrain';

interface PendingVote {
  readonly from: NodeId;
  readonly request: Message;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

const MAX_UNLOCKED_US = 20_000;

// A bug of braft, reported in sofastack/sofa-jraft#882: a voter releases its mutex to read the end
// of its log, and then votes by that position, although it may have appended entries meanwhile.
export const staleVote = extendProtocol('raft', {
  name: 'stale-vote',
  subclass: (Raft) =>
    class extends Raft {
      readonly #pending = new Map<string, PendingVote>();
      #count = 0;
      #current: PendingVote | undefined;

      override step(from: NodeId, request: Message, replyTo: number): void {
        if (request.type !== 'RequestVote') {
          super.step(from, request, replyTo);
          return;
        }
        const timer = `vote-${++this.#count}`;
        const { lastIndex, lastTerm } = this.log;
        this.#pending.set(timer, { from, request, lastIndex, lastTerm });
        this.port.setTimer(timer, this.port.random('io').between(0, MAX_UNLOCKED_US));
      }

      override timeout(timer: string): void {
        this.#current = this.#pending.get(timer);
        if (this.#current === undefined) super.timeout(timer);
        else super.step(this.#current.from, this.#current.request, 0);
        this.#pending.delete(timer);
        this.#current = undefined;
      }

      override isUpToDate(index: number, term: number): boolean {
        const { lastIndex, lastTerm } = this.#current ?? this.log;
        return term > lastTerm || (term === lastTerm && index >= lastIndex);
      }
    },
});

export const scenarios = [
  { name: 'stale-vote', protocol: 'stale-vote', duration: '3s', faults: 'default' },
];
