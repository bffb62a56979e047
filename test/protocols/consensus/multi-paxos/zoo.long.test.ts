import { bugs } from '../../../../src/protocols/consensus/multi-paxos/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

// Bugs that need an exact script are covered by their own scenarios.
const byChance = bugs.filter(({ setup }) => setup?.byScript !== true);

describeZoo('multi-paxos', 'multi-paxos-default-faults', byChance);
