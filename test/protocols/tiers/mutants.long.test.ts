import { bugs } from '../../../src/protocols/tiers/bugs.ts';
import { describeMutants } from '../mutation-tests.ts';

describeMutants(
  'load',
  'tiers-nemesis',
  bugs.filter(({ setup }) => !setup?.byScript),
);
