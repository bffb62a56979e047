import type { BrokerState } from './broker/broker-state.ts';
import type { Delivery, Position } from './messages.ts';

/**
 * Returns up to `room` messages for a consumer of `group`, starting at its positions. `readable`
 * limits the length of each queue; queues without an entry are fully readable.
 */
export function deliveriesFor(
  state: BrokerState,
  group: number,
  positions: readonly Position[],
  room: number,
  readable: readonly number[] = [],
): readonly Delivery[] {
  const found: Delivery[] = [];
  for (const { queue, next } of positions) {
    const messages = state.queue(group, queue);
    const end = queue < readable.length ? readable[queue]! : messages.length;
    for (let offset = next; offset < end && found.length < room; offset += 1) {
      const { content, attempt } = messages[offset]!;
      found.push({ queue, offset, content, attempt });
    }
  }
  return found;
}
