import { bugs } from '../../../../src/protocols/transactions/tcc/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('tcc', 'tcc-nemesis', bugs);
