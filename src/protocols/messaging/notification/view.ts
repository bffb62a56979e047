import type { LaneState } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { ClaimingNotifier } from './claiming-notifier.ts';
import { Database, type Row } from './database.ts';
import { nameOf } from './messages.ts';
import { Notifier, type Notification } from './notifier.ts';
import { Receiver } from './receiver.ts';
import { Source } from './source.ts';

/**
 * Shows the versions at the source and the receivers, the pending rows, and each notifier's calls.
 */
export const { view, lane } = combineViews([
  defineView(Notifier, {
    role: 'notifier',
    line: ({ table }) => `notifier with ${table.size} rows`,
    lane: ({ table }) => tableState('notifier', table),
  }),
  defineView(Database, {
    role: 'database',
    line: ({ table }) => {
      const rows = [...table].map(([row, { state, attempts }]) => `${row} ${state} #${attempts}`);
      return `database with ${rows.join(', ') || 'nothing'}`;
    },
    lane: ({ table }) => tableState('database', table),
  }),
  defineView(ClaimingNotifier, {
    role: 'notifier',
    line: ({ calls }) => `notifier with ${calls.size} calls`,
    lane: callsState,
  }),
  defineView(Source, {
    role: 'source',
    line: ({ facts }) => `source with ${[...facts.values()].map(nameOf).join(', ') || 'nothing'}`,
    lane: ({ facts, drift }) => ({
      tone: 'rest',
      role: 'source',
      label: [...facts.values()].map(nameOf).join(' '),
      fields: {
        ...Object.fromEntries([...facts.values()].map((fact) => [nameOf(fact), fact.key])),
        drift: Object.fromEntries(drift),
      },
    }),
  }),
  defineView(Receiver, {
    role: 'receiver',
    line: (receiver) => `receiver with ${listApplied(receiver).join(', ') || 'nothing'}`,
    lane: (receiver) => ({
      tone: 'rest',
      role: 'receiver',
      label: listApplied(receiver).join(' '),
      fields: {
        ...Object.fromEntries(receiver.versions),
        credited: Object.fromEntries(receiver.drift),
      },
    }),
  }),
]);

function listApplied({ versions }: Receiver): string[] {
  return [...versions].map(([key, version]) => nameOf({ key, version }));
}

/** Draws the pending rows in the lane, and lists each row's attempts and state as fields. */
function tableState(
  name: 'notifier' | 'database',
  table: ReadonlyMap<string, Row | Notification>,
): LaneState {
  const rows = [...table];
  const pending = rows.filter(([, { state }]) => state === 'pending');
  return {
    tone: pending.length > 0 ? 'lead' : 'rest',
    role: name === 'notifier' && pending.length > 0 ? 'notifying' : name,
    label: pending.map(([row]) => row).join(' '),
    fields: {
      table: Object.fromEntries(rows.map(([row, { attempts }]) => [row, attempts])),
      state: Object.fromEntries(rows.map(([row, { state }]) => [row, state])),
    },
  };
}

function callsState({ calls }: ClaimingNotifier): LaneState {
  const claims = [...calls];
  return {
    tone: claims.length > 0 ? 'lead' : 'rest',
    role: claims.length > 0 ? 'notifying' : 'notifier',
    label: claims.map(([row, { attempt }]) => `${row} #${attempt}`).join(' '),
    fields: { calls: Object.fromEntries(claims.map(([row, { attempt }]) => [row, attempt])) },
  };
}
