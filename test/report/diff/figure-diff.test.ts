import { describe, expect, it } from 'vitest';

import { figureDifferenceLines } from '../../../src/report/diff/figure-diff.ts';
import { matchMessage } from '../../message.ts';

const outage = (value: number) => ({ name: 'outage-max', unit: 'us', value }) as const;
const share = { name: 'availability', unit: 'percent', value: 99.5 } as const;

describe('the figures of two runs', () => {
  it('stand side by side where they differ', () => {
    expect(figureDifferenceLines([share, outage(240_000)], [share, outage(1_500_000)])).toEqual([
      'Measured:',
      '              A       B',
      '  outage-max  240 ms  1.500 s',
    ]);
  });

  it('may be of one run alone', () => {
    expect(figureDifferenceLines([share], []).at(-1)).toBe('  availability  99.5%  not measured');
  });

  it('are not spoken of when nothing was measured', () => {
    expect(figureDifferenceLines([], [])).toEqual([]);
    expect(figureDifferenceLines([share], [share])).toEqual([matchMessage()]);
  });
});
