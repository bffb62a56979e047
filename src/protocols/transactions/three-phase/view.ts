import { Coordinator, COORDINATOR, PARTICIPANT } from '../two-phase/index.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { ThreePhaseParticipant } from './participant.ts';

/** The two-phase commit view, extended with the pre-committed transactions. */
export const { view, lane } = combineViews([
  defineView(Coordinator, COORDINATOR),
  defineView(ThreePhaseParticipant, {
    ...PARTICIPANT,
    lane: (program, nameOf) => {
      const state = PARTICIPANT.lane(program, nameOf);
      const open = [...program.preCommitted].filter((gid) => program.manager.branches.has(gid));
      return {
        ...state,
        role: open.length > 0 ? 'pre-committed' : state.role,
        fields: { ...state.fields, preCommitted: open },
      };
    },
  }),
]);
