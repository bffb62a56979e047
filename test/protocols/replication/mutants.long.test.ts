import { bugs } from '../../../src/protocols/replication/bugs.ts';
import { describeMutants } from '../mutation-tests.ts';

const isCounterBug = ({ id }: { id: string }): boolean => id === 'last-counter-wins';

describeMutants(
  'replication',
  'replication-nemesis',
  bugs.filter((bug) => !isCounterBug(bug)),
);
describeMutants('replication', 'regions-nemesis', bugs.filter(isCounterBug));
