import { toTexts, fact } from '../../../util/index.ts';
import { Primaries } from '../../primaries/primaries.ts';
import { defineFault, type FaultContext } from '../fault-definition.ts';
import { omittableKey, requiredKey } from '../fault-keys.ts';
import { listPrimaries, pickPrimary } from '../fault-world.ts';
import { NO_OP } from '../node-faults.ts';
import type { NodeId } from '../../engine/env.ts';
import { getSides, quoteRequest } from '../connection-faults.ts';
import { SlotMoves, type SlotMove, type SlotOwner } from '../slot-moves.ts';

/** Faults that act on a replicated server as a whole. */
export const CLUSTERS = {
  failover: defineFault({
    description:
      'a planned failover: the primary of a replicated server hands its role to a replica, as for maintenance',
    on: 'process',
    keys: { target: requiredKey('target', 'target', 'a replicated server, such as db') },
    atOnce: true,
    endsItself: true,
    traits: [],
    begin: ({ target }, { world, stream, effect, complete }) => {
      const request = target.kind === 'primary' ? pickPrimary(world, target, stream) : null;
      if (request !== null) {
        Primaries.of(world.simulation).requestFailover(request);
        effect.count += 1;
      }
      complete();
      return { targets: request === null ? [] : [request.primary], end: NO_OP, endAmong: NO_OP };
    },
    format: ({ target }) => fact`fail over from ${target}`,
    describePast: ({ target }, _action, { effect }) =>
      `requested a failover from ${target}${effect > 0 ? '' : ' (there was none)'}`,
  }),
  'move-slot': defineFault({
    description:
      'Redis Cluster moves a hash slot to another master, as in a resharding; with `for` or `until`, the slot stays half migrated until then',
    on: 'process',
    keys: {
      target: requiredKey('target', 'target', 'a Redis Cluster, such as cache'),
      key: omittableKey(
        'text',
        'key',
        'a key or sharded channel in the slot; default: that of the request in `when`, or else a random one that is in use',
      ),
    },
    atOnce: true,
    endsItself: true,
    traits: [],
    begin: ({ target, key }, context) => {
      const { world, effect, hasEnd, complete } = context;
      const { simulation } = world;
      const masters = target.kind === 'primary' ? listPrimaries(world, target) : [];
      const picked = pickSlot(
        masters.map(({ primary }) => primary),
        key,
        context,
      );
      if (picked === null) {
        complete();
        return { targets: [], end: NO_OP, endAmong: NO_OP };
      }
      const { source, slot } = picked;
      const onStart = (to: NodeId): void => {
        effect.count += 1;
        effect.details = `slot ${slot} (${quoteRequest(picked.key)}) from ${simulation.nameOf(source)} to ${simulation.nameOf(to)}`;
        complete();
      };
      const move: SlotMove = { source, slot, state: 'requested', isHeld: hasEnd, onStart };
      SlotMoves.of(simulation).moves.push(move);
      const end = (): void => {
        move.isHeld = false;
      };
      return { targets: [source], end, endAmong: end };
    },
    format: ({ target, key }) =>
      fact`move ${key === '' ? 'a slot' : fact`the slot of ${quoteRequest(toTexts({ key }).key)}`} away from ${target}`,
    describePast: ({ target }, _action, { details }) =>
      details === undefined ? `tried to move a slot away from ${target}` : `moved ${details}`,
    effectUnit: () => ['slot', 'moved'],
  }),
};

interface UsedSlot {
  readonly source: NodeId;
  readonly slot: number;
  readonly key: string;
}

function pickSlot(
  masters: readonly NodeId[],
  wantedKey: string | undefined,
  { world, stream, request }: FaultContext,
): UsedSlot | null {
  const { owners } = SlotMoves.of(world.simulation);
  const listSlots = (listKeys: (owner: SlotOwner) => readonly string[]): UsedSlot[] =>
    masters.flatMap((source) => {
      const owner = owners.get(source)!;
      return listKeys(owner).flatMap((key) => {
        const slot = owner.findSlot(key);
        return slot === null ? [] : [{ source, slot, key }];
      });
    });
  const access = request !== null && owners.has(getSides(request)[1]) ? request.data[0] : undefined;
  const key = wantedKey ?? access?.key ?? access?.table ?? null;
  if (key !== null) return listSlots(() => [key])[0] ?? null;
  // One subscription is as likely to be hit as all keys together.
  const groups = [
    listSlots((owner) => owner.listStoredKeys()),
    listSlots((owner) => owner.listAwaitedKeys()),
  ].filter((slots) => slots.length > 0);
  return groups.length === 0 ? null : stream.pick(stream.pick(groups));
}
