import { bugs } from '../../../src/protocols/replication/bugs.ts';
import { describeMutants } from '../mutation-tests.ts';

const isCounterBug = ({ id }: { id: string }): boolean =>
  ['last-counter-wins', 'gossip-omits-counters'].includes(id);

describeMutants(
  'replication',
  'replication-nemesis',
  bugs.filter((bug) => !isCounterBug(bug) && !bug.setup?.byScript),
);
describeMutants('replication', 'regions-nemesis', bugs.filter(isCounterBug));
