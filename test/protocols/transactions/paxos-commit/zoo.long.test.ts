import { bugs } from '../../../../src/protocols/transactions/paxos-commit/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('paxos-commit', 'paxos-commit-nemesis', bugs);
