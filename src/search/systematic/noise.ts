import type { Scenario } from '../../scenario/index.ts';
import type { FaultAction, RandomStream } from '../../sim/index.ts';
import type { FaultMenu, Side } from './fault-menu.ts';
import type { UnnamedFault } from './schedule.ts';

const LINKS: readonly (readonly [from: Side, to: Side])[] = [
  ['servers', 'servers'],
  ['clients', 'servers'],
  ['servers', 'clients'],
];

/**
 * Draws links that lose, delay and copy a large share of the messages. One such run has as many
 * faults as the search tree reaches with a dozen. A long run could make no progress on them.
 */
export function drawNoise(
  { durationUs, network, links, clients }: Scenario,
  { allowed, fromUs, untilUs }: FaultMenu,
  stream: RandomStream,
): UnnamedFault[] {
  const isOrdered = [network, ...links.map(({ profile }) => profile)].some(({ fifo }) => fifo);
  const maxUs = Math.ceil(durationUs / stream.pick([2, 4, 16]));
  const forUs = Math.min(untilUs, Math.ceil(durationUs / stream.pick([1, 2, 4]))) - fromUs;
  const actions = LINKS.flatMap(([from, to]) => {
    const side = from === to ? 'servers' : 'clients';
    if (forUs <= 0 || (side === 'clients' && (clients.length === 0 || stream.chance(500_000))))
      return [];
    const kinds = allowed[side];
    const drawPpm = (isAllowed: boolean, percents: readonly number[]): number =>
      isAllowed ? 10_000 * stream.pick(percents) : 0;
    const dropPpm = drawPpm(kinds.has('lost message'), [0, 15, 30, 40]);
    const reorderPpm = drawPpm(!isOrdered && kinds.has('late message'), [0, 0, 20]);
    const duplicatePpm = drawPpm(!isOrdered && kinds.has('copied message'), [0, 50, 100, 100]);
    const link = { from: { kind: from }, to: { kind: to }, types: null };
    const drawn: FaultAction[] = [];
    if (dropPpm > 0)
      drawn.push({
        kind: 'messages',
        ...link,
        dropPpm,
        duplicatePpm: 0,
        reorderPpm: 0,
        corruptPpm: 0,
        delay: null,
      });
    if (reorderPpm + duplicatePpm > 0)
      drawn.push({
        kind: 'late',
        ...link,
        except: null,
        reorderPpm,
        duplicatePpm,
        delay: { kind: 'uniform', minUs: 0, maxUs },
      });
    return drawn;
  });
  return actions.map((action) => ({ start: { atUs: fromUs }, end: { forUs }, action }));
}
