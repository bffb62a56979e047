import { bugs } from '../../../../src/protocols/transactions/two-phase/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('commit', '2pc-nemesis', bugs);
