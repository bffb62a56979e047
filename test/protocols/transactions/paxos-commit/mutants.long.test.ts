import { bugs } from '../../../../src/protocols/transactions/paxos-commit/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('paxos-commit', 'paxos-commit-nemesis', bugs);
