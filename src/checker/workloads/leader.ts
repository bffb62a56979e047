import type { Operation } from '../../history/history.ts';
import { fact } from '../verdict/fact.ts';
import { vacuous } from '../verdict/untested.ts';
import { finding } from './finding.ts';
import { identityOf, isMap } from './identity.ts';
import { counted, idOf, text } from './words.ts';
import { isOk, type Finding, type Workload } from './workload.ts';

interface Sight {
  readonly leader: unknown;
  readonly term: unknown;
}

/**
 * Parses a result of the form `[leader term]` or `{leader, term}`. Returns undefined if it names no
 * leader.
 */
function sightOf({ output }: Operation): Sight | undefined {
  const sight = Array.isArray(output)
    ? { leader: (output as unknown[])[0], term: (output as unknown[])[1] }
    : isMap(output)
      ? { leader: output['leader'], term: output['term'] ?? output['epoch'] }
      : undefined;
  const known = (value: unknown): boolean => value !== null && value !== undefined;
  return sight !== undefined && known(sight.leader) && known(sight.term) ? sight : undefined;
}

/** Election safety: all operations that report a leader for a term must report the same one. */
export const leaderElection: Workload = {
  name: 'leader',
  functions: ['leader', 'inspect', 'elect', 'read'],
  complaint: (op) =>
    !isOk(op) || op.output === null || Array.isArray(op.output) || isMap(op.output)
      ? undefined
      : '[leader term] or {leader, term} as the result',
  judge(operations) {
    const leaders = new Map<
      string | number,
      { readonly op: Operation; readonly leader: unknown }
    >();
    const findings: Finding[] = [];
    let told = 0;
    for (const op of operations.filter(isOk)) {
      const sight = sightOf(op);
      if (sight === undefined) continue;
      told++;
      const id = identityOf(sight.term);
      const known = leaders.get(id);
      if (known === undefined) leaders.set(id, { op, leader: sight.leader });
      else if (identityOf(known.leader) !== identityOf(sight.leader))
        findings.push(
          finding(
            'two leaders',
            [known.op.index, op.index],
            fact`Term ${text(sight.term)} had two leaders: ${idOf(known.op)} reported ${text(known.leader)} and ${idOf(op)} reported ${text(sight.leader)}.`,
          ),
        );
    }
    return {
      procedure: `comparing the leaders of ${counted(leaders.size, 'term')}`,
      findings,
      notes: [],
      undecided: told === 0 ? 'no operation returned a leader' : undefined,
      untested:
        told > 1
          ? undefined
          : vacuous('nothing-to-compare', 'only one operation returned a leader'),
    };
  },
};
