import type { LaneState } from '../../kit/lane.ts';
import { combineViews, defineView, type ProgramView } from '../../kit/program-view.ts';
import { Coordinator } from './coordinator.ts';
import { Participant } from './participant.ts';
import { isDecided } from './transaction.ts';

export const COORDINATOR: ProgramView<Coordinator> = {
  role: 'coordinator',
  line: ({ transactions }) => `coordinator of ${transactions.size} open transactions`,
  lane: coordinatorLane,
};

export const PARTICIPANT: ProgramView<Participant> = {
  role: 'participant',
  line: ({ manager }) => `participant with ${formatBranches(manager) || 'no branch'}`,
  lane: participantLane,
};

export const { view, lane } = combineViews([
  defineView(Coordinator, COORDINATOR),
  defineView(Participant, PARTICIPANT),
]);

/** Displays a coordinator's open transactions, their votes and the pending acknowledgements. */
function coordinatorLane(
  { transactions }: Coordinator,
  nameOf: (node: number) => string,
): LaneState {
  const open = [...transactions.values()];
  const decided = open.filter((transaction) => isDecided(transaction));
  const tone = decided.length > 0 ? 'lead' : open.length > 0 ? 'bid' : 'rest';
  return {
    tone,
    role:
      tone === 'lead' ? 'sending a decision' : tone === 'bid' ? 'collecting votes' : 'coordinator',
    label: open
      .map(({ gid, state }) => (tone === 'bid' && state === 'voting' ? gid : `${gid} ${state}`))
      .join(', '),
    fields: Object.fromEntries(
      open.map(({ gid, state, votes, unacked, logged }) => [
        gid,
        {
          state,
          logged,
          votes: Object.fromEntries([...votes].map(([node, vote]) => [nameOf(node), vote])),
          unacked: unacked.map(nameOf),
        },
      ]),
    ),
  };
}

/** Displays a participant's active and prepared branches. */
function participantLane({ manager }: Participant): LaneState {
  const branches = [...manager.branches.values()];
  const prepared = branches.some(({ state }) => state === 'prepared');
  return {
    tone: prepared ? 'bound' : branches.length > 0 ? 'bid' : 'rest',
    role: prepared ? 'prepared, in doubt' : branches.length > 0 ? 'working' : 'participant',
    label: branches
      .map(({ gid, state }) => (prepared && state !== 'prepared' ? `${gid} ${state}` : gid))
      .join(', '),
    fields: {
      branches: Object.fromEntries(
        branches.map(({ gid, state, rows }) => [gid, { state, locked: [...rows] }]),
      ),
      amounts: Object.fromEntries(manager.amounts),
      ended: Object.fromEntries(manager.ended),
    },
  };
}

/** Formats the branches, for example `t1 prepared, t2 active`. */
function formatBranches({ branches }: Participant['manager']): string {
  return [...branches.values()].map(({ gid, state }) => `${gid} ${state}`).join(', ');
}
