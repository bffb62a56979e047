import { parse } from 'yaml';
import { expect, it } from 'vitest';

import { STORE_ROWS } from '../../src/bench/stores/store-rows.ts';
import { formatStoreMetrics } from '../../src/report/text/store-metrics.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { readSubject } from '../../src/search/documents/document.ts';
import { shrink } from '../../src/search/shrink/shrink.ts';
import { BUNDLED, bundled, readScenarioText } from '../bundled/bundled.ts';

it.each(BUNDLED.filter((name) => name.startsWith('stores/')))(
  '%s runs the store that its title names',
  (name) => {
    const { title, config = {}, topology } = parse(readScenarioText(name));
    const { set } = STORE_ROWS.find((row) => title.endsWith(`: ${row.title}`))!;
    expect(config).toEqual(set.config ?? {});
    expect(set.topology ?? { servers: 3 }).toMatchObject({ servers: topology.servers });
  },
);

it('keepSystem stops the shrinker from removing settings and servers', () => {
  const subject = readSubject(readScenarioText('stores/async-unfenced-keeps-writes'), 'a.yaml');
  const options = { subject, seed: String(subject.document.seed), explain: false };
  const kept = shrink({ ...options, keepSystem: true });
  expect(kept.document.config).toEqual(subject.document.config);
  expect(kept.after.servers).toBe(3);
  expect(shrink(options).document.config ?? {}).not.toHaveProperty('fenced');
});

it('a stale read that starts with the acknowledgement is printed without an age', () => {
  const result = runScenario(bundled('stores/regions-gossip-sequential'), { seed: '1' });
  expect(formatStoreMetrics(result, false)[0]).toMatch(/2 of 2, 1 version/);
});
