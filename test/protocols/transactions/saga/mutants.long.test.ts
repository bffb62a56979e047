import { bugs } from '../../../../src/protocols/transactions/saga/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('saga', 'saga-nemesis', bugs);
