import { expect, it } from 'vitest';

import { replication } from '../../../src/protocols/replication/index.ts';
import { LogMonitor } from '../../../src/protocols/replication/primary/log-monitor.ts';

it.each([
  { hit: [0, 1], isExcused: true },
  { hit: [0], isExcused: false },
  { hit: [], isExcused: false },
])(
  'a write that all three servers had, after power losses on $hit: $isExcused',
  ({ hit, isExcused }) => {
    const servers = [0, 1, 2];
    const monitor = new LogMonitor({
      servers,
      config: replication.parseConfig({ acknowledge: 'all', flush: 'never' }, 3),
      nameOf: String,
      report: () => null,
      nowUs: () => 0,
      seed: '1',
      injected: { hasHit: (id) => hit.includes(id), isLinkDead: () => false },
    });
    const entry = { epoch: 1, f: 'write', key: 'x', value: 1 } as never;
    monitor.leads(0, 1);
    for (const id of servers) monitor.has(id, [entry]);
    monitor.acknowledged(entry, 1);
    for (const id of [0, 1]) monitor.recovered(id, []);
    monitor.leads(1, 2);
    expect(monitor.findExemption('acknowledged-kept', {}) !== null).toBe(isExcused);
  },
);
