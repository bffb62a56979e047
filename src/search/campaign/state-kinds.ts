// These are apart from their writers, so that the command line starts without the search.

import type { OutputKind } from '../../util/index.ts';

export const CAMPAIGN_STATE: OutputKind = {
  name: 'the state file of a campaign',
  start: /^\{"format":"splitbrain-campaign\//,
  flag: '--state',
};

export const MUTANTS_STATE: OutputKind = {
  name: 'a state file of `mutants`',
  start: /^\{"digest":"[\da-f]{16}","part":/,
  flag: '--state',
};
