import { isRecord } from '../../util/index.ts';
import { readDefaultLane } from '../kit/definition/default-view.ts';
import type { LaneReader } from '../kit/lane.ts';

/** Lists the circuit breakers of a service first, because a card has room for only a few fields. */
export const readLane: LaneReader = (program, nameOf) => {
  const lane = readDefaultLane(program, nameOf)!;
  const breakers = Object.entries(lane.fields).flatMap(([tier, call]) =>
    isRecord(call) && call['breaker'] !== 'none' ? { tier, state: call['breaker'] as string } : [],
  );
  if (breakers.length === 0) return lane;
  const tripped = breakers.filter(({ state }) => state !== 'closed');
  const breaker = tripped.map(({ tier, state }) => `${state} (${tier})`).join(', ') || 'closed';
  return { ...lane, fields: { breaker, ...lane.fields } };
};
