import { bugs } from '../../../../src/protocols/transactions/three-phase/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('three-phase', '3pc-crashes', bugs);
