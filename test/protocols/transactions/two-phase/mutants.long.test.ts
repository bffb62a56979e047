import { bugs } from '../../../../src/protocols/transactions/two-phase/bugs.ts';
import { describeMutants } from '../../mutation-tests.ts';

describeMutants('commit', '2pc-nemesis', bugs, {
  'yes-on-failed-work': 38,
  'reads-release-early': 9,
  'one-phase-visible-early': 9,
  'new-request-each-time': 9,
});
