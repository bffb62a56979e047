import { createHistogram } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';

import { attempt, print } from '../support/helpers.mjs';

const observed = [];
const observer = new PerformanceObserver((list) => {
  observed.push(...list.getEntries().map(({ entryType, name }) => `${entryType} ${name}`));
});
observer.observe({ entryTypes: ['measure', 'function'] });
const mark = performance.mark('start', { detail: 1 });
await sleep(20);
performance.mark('end');
print(mark instanceof PerformanceMark, mark.detail, Object.keys(mark.toJSON()));
print(performance.measure('wait', 'start', 'end').duration > 15);
print(performance.measure('fixed', { start: 2, duration: 3 }).toJSON());
print(await attempt(() => performance.measure('bad', 'missing')));
print(performance.getEntriesByType('mark').map(({ name }) => name));
performance.clearMarks('start');
print(performance.getEntriesByName('start').length, performance.getEntries().length);
const histogram = createHistogram();
const nap = () => sleep(10);
await performance.timerify(nap, { histogram })();
histogram.recordDelta();
await sleep(10);
histogram.recordDelta();
print(histogram.count, histogram.min > 5e6, observed.sort());
observer.disconnect();
print(Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 50);
