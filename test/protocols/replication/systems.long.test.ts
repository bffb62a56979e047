import { describe, expect, it } from 'vitest';

import { replication } from '../../../src/protocols/replication/index.ts';
import { getConsistency } from '../../../src/protocols/replication/consistency.ts';
import { SYSTEMS } from '../../../src/protocols/replication/systems.ts';
import { matchMessage } from '../../message.ts';
import { runStore } from './store-run.ts';

describe('system presets', () => {
  it.each(SYSTEMS.map(({ name }) => name))(
    '%s serves clients and provides its consistency levels',
    (system) => {
      const { properties, figures } = runStore({
        topology: { servers: 3, clients: 4 },
        duration: '1s',
        config: { system },
        network: { latency: ['1ms', '5ms'] },
        workload: { mix: { read: 3, write: 2 }, keys: 2, think: ['1ms', '10ms'] },
      });
      expect(properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
      expect(figures.find(({ name }) => name === 'availability')?.value).toBe(100);
      for (const level of getConsistency(replication.parseConfig({ system }, 3)))
        expect(properties.map(({ name }) => name)).toContain(level);
    },
  );

  it('override the defaults, and explicit keys override them', () => {
    const redis = replication.parseConfig({ system: 'redis' }, 3);
    expect(redis).toMatchObject({ fenced: false, acknowledge: 1 });
    expect(replication.parseConfig({ system: 'redis', acknowledge: 2 }, 3)).toMatchObject({
      ...redis,
      acknowledge: 2,
    });
  });
});

describe('an invalid configuration', () => {
  it.each([
    [{ acknowledge: 4 }, 'acknowledge', matchMessage(1, 3)],
    [{ readCopies: 2 }, 'readCopies', matchMessage('writes: quorum')],
    [{ failoverAfter: '100ms' }, 'failoverAfter', matchMessage()],
    [{ system: 'radis' }, 'system', matchMessage('radis')],
  ])('%j is rejected with the key and the reason', (config, key, reason) => {
    expect(() => replication.parseConfig(config, 3)).toThrow(
      expect.objectContaining({ key }) as Error,
    );
    expect(() => replication.parseConfig(config, 3)).toThrow(reason);
  });
});
