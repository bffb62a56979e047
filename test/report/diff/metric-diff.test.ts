import { describe, expect, it } from 'vitest';

import { formatMetricDiff } from '../../../src/report/diff/metric-diff.ts';
import { matchMessage } from '../../message.ts';

const outage = (value: number) => ({ name: 'outage-max', unit: 'us', value }) as const;
const share = { name: 'availability', unit: 'percent', value: 99.5 } as const;

describe('the metrics of two runs', () => {
  it('are shown side by side if they differ', () => {
    expect(formatMetricDiff([share, outage(240_000)], [share, outage(1_500_000)])).toEqual([
      'Metrics:',
      '              A       B',
      '  outage-max  240 ms  1.500 s',
    ]);
  });

  it('may be measured in only one run', () => {
    expect(formatMetricDiff([share], []).at(-1)).toBe('  availability  99.5%  not measured');
  });

  it('are omitted if neither run measured any', () => {
    expect(formatMetricDiff([], [])).toEqual([]);
    expect(formatMetricDiff([share], [share])).toEqual([matchMessage()]);
  });
});
