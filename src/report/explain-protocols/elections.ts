import { Kind } from '../../sim/index.ts';
import type { Action } from './actions.ts';
import { getFields } from './format-data.ts';

/** Enough for a majority of five servers, and a repeated vote. */
const MAX_VOTES = 3;

/** Lists the actions in which a node becomes the leader. */
export function listWins(actions: readonly Action[]): Action[] {
  return actions.filter(({ marks }) =>
    marks.some(({ name, detail }) => (name === 'role' ? detail['to'] : name) === 'leader'),
  );
}

/**
 * Lists the wins of a term, the messages of the deciding kind that each winner had received since
 * it last acted on a timer, and the actions that sent them.
 */
export function listVotes(actions: readonly Action[], term: number): Action[] {
  const getType = ({ trigger }: Action): unknown => getFields(trigger.payload)['type'];
  const wins = listWins(actions).filter(({ marks }) =>
    marks.some(({ detail }) => detail['term'] === term),
  );
  const votes = wins.flatMap((win) => {
    const own = actions.filter(
      ({ row, trigger }) => row <= win.row && trigger.node === win.trigger.node,
    );
    const start = own.findLastIndex(
      ({ trigger }) => trigger.kind === Kind.TIMER || trigger.kind === Kind.WAKE,
    );
    return own
      .slice(start + 1)
      .filter((one) => one.trigger.kind === Kind.DELIVER && getType(one) === getType(win))
      .slice(-MAX_VOTES);
  });
  return [...new Set([...wins, ...votes.flatMap(({ cause }) => cause ?? []), ...votes])];
}

/** Finds the later action of a node that helped two different nodes to win. */
export function findSecondVote(votes: readonly Action[]): Action | undefined {
  const winners = listWins(votes).map(({ trigger }) => trigger.node);
  const ballots = votes.flatMap(({ cause, trigger }) =>
    cause !== undefined && votes.includes(cause) && winners.includes(trigger.node)
      ? [{ vote: cause, winner: trigger.node }]
      : [],
  );
  return ballots.find(({ vote, winner }) =>
    ballots.some(
      (other) =>
        other.winner !== winner &&
        other.vote.trigger.node === vote.trigger.node &&
        other.vote.row < vote.row,
    ),
  )?.vote;
}
