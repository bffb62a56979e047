import { bugs } from '../../../../src/protocols/transactions/two-phase/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('commit', '2pc-nemesis', bugs);
