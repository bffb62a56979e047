import { fact } from '../../util/index.ts';
import { nameMetric } from './name-metric.ts';
import type { Figure, FigureDefinition } from '../../protocols/index.ts';
import { countOutcomes, findMaxLatencyUs, listClientRequests } from './request.ts';
import { computeSuccessPercent } from './store-metrics.ts';
import type { StoreRun } from './store-run.ts';

// The availability of each key that a workload names, as in `keys: [cart, search]`.

export function defineKeyAvailability(key: string): FigureDefinition {
  return {
    ...nameMetric(
      fact`${key}-availability`,
      fact`percentage of the requests for ${key} that succeeded`,
    ),
    unit: 'percent',
    needs: `a request for ${key} during the fault phase`,
    better: 'high',
  };
}

/** Measures the keys in order, and omits those without a request. */
export function measureKeys(run: StoreRun, keys: readonly string[]): Figure[] {
  if (keys.length === 0) return [];
  const { history, workloadEndUs, endUs, crashError } = run;
  const { columns } = history;
  const requests = listClientRequests(history, workloadEndUs, crashError);
  const slowestUs = findMaxLatencyUs(requests, endUs);
  return keys.flatMap((key) => {
    const own = requests.filter(({ index }) => columns.keys[columns.key[index]!] === key);
    const counts = countOutcomes(own, endUs, slowestUs);
    const { name, unit } = defineKeyAvailability(key);
    return counts.sent === 0 ? [] : [{ name, unit, value: computeSuccessPercent(counts) }];
  });
}
