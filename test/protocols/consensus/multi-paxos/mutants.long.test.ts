import { bugs } from '../../../../src/protocols/consensus/multi-paxos/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

// Bugs that need an exact script are covered by their own scenarios.
const randomlyFound = bugs.filter(({ setup }) => setup?.byScript !== true);

describeMutants('multi-paxos', 'multi-paxos-default-faults', randomlyFound);
