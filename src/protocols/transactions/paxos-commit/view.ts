import { COORDINATOR, Participant, PARTICIPANT } from '../two-phase/index.ts';
import type { LaneState } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { Member } from './member.ts';

/** Displays the members' transactions and ballots, and the participants' prepared branches. */
export const { view, lane } = combineViews([
  defineView(Member, {
    role: ({ isFirst }) => (isFirst ? 'leader' : 'acceptor'),
    line: ({ transactions }) =>
      `member of the commit group, ${transactions.size} open transactions`,
    lane: memberLane,
  }),
  defineView(Participant, PARTICIPANT),
]);

function memberLane(member: Member, nameOf: (node: number) => string): LaneState {
  const state = COORDINATOR.lane(member, nameOf);
  const ballots = Object.fromEntries([...member.races].map(([gid, { ballot }]) => [gid, ballot]));
  const outcomes = Object.fromEntries(member.outcomes);
  const fields = { ...state.fields, ballots, outcomes };
  if (member.races.size > 0) {
    const label = Object.entries(ballots).map(([gid, ballot]) => `${gid} ballot ${ballot}`);
    return { tone: 'bid', role: 'leading a ballot', label: label.join(', '), fields };
  }
  return { ...state, role: state.tone === 'rest' ? 'acceptor' : state.role, fields };
}
