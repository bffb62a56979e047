import { bugs } from '../../../src/protocols/replication/bugs.ts';
import { levelBugs } from '../../../src/protocols/replication/bugs/level-bugs.ts';
import { describeMutants } from '../mutation-tests.ts';

const isCounterBug = ({ id }: { id: string }): boolean =>
  ['last-counter-wins', 'gossip-omits-counters'].includes(id);

describeMutants(
  'replication',
  'replication-nemesis',
  // suites.long.test.ts finds the bugs of the levels.
  bugs.filter((bug) => !levelBugs.includes(bug) && !isCounterBug(bug) && !bug.setup?.byScript),
);
describeMutants('replication', 'regions-nemesis', bugs.filter(isCounterBug));
