import { bugs } from '../../../../src/protocols/consensus/multi-paxos/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

// What needs an exact script is shown by the scenarios of its name.
const byChance = bugs.filter(({ setup }) => setup?.byScript !== true);

describeZoo('multi-paxos', 'multi-paxos-default-faults', byChance);
