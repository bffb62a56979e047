import { bugs } from '../../../../src/protocols/transactions/tcc/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('tcc', 'tcc-nemesis', bugs);
