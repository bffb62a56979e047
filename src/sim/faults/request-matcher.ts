import type { Message, NodeId } from '../engine/env.ts';
import { Segment } from '../tcp/segment.ts';
import { describeRequest } from '../tcp/protocol-sniffer.ts';
import type { Trigger } from './fault.ts';

type RequestTrigger = Extract<Trigger, { readonly kind: 'request' }>;

/**
 * Matches TCP segments against request triggers. Payloads are parsed only while such a trigger is
 * waiting.
 */
export class RequestMatcher {
  readonly #nameOf: (node: NodeId) => string;
  /** The last request on each connection, until its response is sent. */
  readonly #pendingRequests = new Map<number, string>();
  /**
   * Segments that were already seen, so that a retransmission does not count as another request.
   */
  readonly #seen = new Set<string>();

  constructor(nameOf: (node: NodeId) => string) {
    this.#nameOf = nameOf;
  }

  /**
   * Returns a predicate for the triggers that this message fires, or null if it is neither a
   * request nor a response.
   */
  on(edge: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): Matches | null {
    if (!(message instanceof Segment) || message.length === 0) return null;
    const { connection, fromClient, sequence } = message;
    if (!fromClient) {
      const request = this.#pendingRequests.get(connection);
      if (edge !== 'sent' || request === undefined) return null;
      this.#pendingRequests.delete(connection);
      return this.#matches('answered', request, to, from);
    }
    const request = describeRequest(message);
    const segmentKey = `${edge} ${connection} ${sequence}`;
    if (request === null || this.#seen.has(segmentKey)) return null;
    this.#seen.add(segmentKey);
    if (edge === 'delivered') this.#pendingRequests.set(connection, request);
    return this.#matches(edge, request, from, to);
  }

  #matches(on: RequestTrigger['on'], request: string, from: NodeId, to: NodeId): Matches {
    return (trigger) =>
      trigger.kind === 'request' &&
      trigger.on === on &&
      compilePattern(trigger.request).test(request) &&
      (trigger.from === null || trigger.from === this.#nameOf(from)) &&
      (trigger.to === null || trigger.to === this.#nameOf(to));
  }
}

export type Matches = (trigger: Trigger) => boolean;

/** `*` is a wildcard, and the pattern may omit the query string. */
function compilePattern(request: string): RegExp {
  const parts = request.split('*').map((part) => part.replaceAll(/[.+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}(?:\\?.*)?$`);
}
