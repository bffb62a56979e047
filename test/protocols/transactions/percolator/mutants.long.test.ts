import { bugs } from '../../../../src/protocols/transactions/percolator/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('percolator', 'percolator-nemesis', bugs, { 'rollback-record-unprotected': 11 });
