import { bugs } from '../../../../src/protocols/transactions/percolator/bugs.ts';
import { describeZoo } from '../../bundled-zoo.ts';

describeZoo('percolator', 'percolator-nemesis', bugs);
