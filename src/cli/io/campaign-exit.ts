import type { CampaignEvaluation } from '../../search/index.ts';
import { EXIT } from './exit-codes.ts';

export function exitForCampaign({ verdict, omissions }: CampaignEvaluation): number {
  switch (verdict) {
    case 'nondeterministic':
      return EXIT.nondeterministic;
    case 'violated':
      return EXIT.violated;
    case 'error':
      return EXIT.internal;
    case 'inconclusive':
      return omissions.some(({ kind }) => kind === 'file') ? EXIT.usage : EXIT.inconclusive;
    case 'passed':
      return EXIT.ok;
  }
}
