import { describe, expect, it } from 'vitest';

import {
  choice,
  count,
  duration,
  flag,
  orKeyword,
  period,
  computedDefault,
} from '../../../src/protocols/kit/config/config-rows.ts';
import { readConfig, type ConfigRow } from '../../../src/protocols/kit/config/config-table.ts';
import { matchMessage } from '../../message.ts';
import { getConfigError } from '../config-error.ts';
import { shippedProtocols } from '../shipped.ts';

const TABLE = {
  servers: count(
    computedDefault('all', ({ servers }) => servers),
    'Number of servers.',
    [1],
  ),
  extend: choice(['none', 'auto'], 'Whether a lease is extended.'),
  threshold: duration('500ms', 'Extension threshold.', { needs: 'extend: auto' }),
  every: period('1s', 'Check interval.', { max: '1m' }),
  ask: orKeyword('never', null, period('2s', 'Request interval.')),
  loud: flag(false, 'Whether to log.'),
};
const read = (input: Readonly<Record<string, unknown>>) => readConfig('toy', TABLE, input, 3);

describe('a config table', () => {
  it('fills in defaults and adds the unit to field names', () => {
    expect(read({})).toEqual({
      servers: 3,
      extend: 'none',
      thresholdUs: 500_000,
      everyUs: 1_000_000,
      askUs: null,
      loud: false,
    });
    expect(read({ servers: 2, extend: 'auto', threshold: '1s', ask: '3s' })).toMatchObject({
      servers: 2,
      thresholdUs: 1_000_000,
      askUs: 3_000_000,
    });
  });

  it.each([
    [{ servres: 2 }, matchMessage('servres:', '"servres"', '"servers"')],
    [{ loud: null }, matchMessage('loud:')],
    [{ loud: 'yes' }, matchMessage('loud:', '"yes"', 'true', 'false')],
    [{ servers: 0 }, matchMessage('servers:', 0, 1, 3)],
    [{ threshold: '1s' }, matchMessage('threshold:', 'extend: auto')],
    [{ every: '1us' }, matchMessage('every:', '"1us"', '1ms', '1s')],
    [{ every: '2m' }, matchMessage('every:', '"2m"', '1m')],
  ])('rejects %j with the key, the reason and the fix', (input, expected) => {
    expect(getConfigError(() => read(input))).toEqual(expected);
  });
});

describe.each(shippedProtocols())('the config keys of $name', ({ options = {} }) => {
  const rows: readonly (readonly [string, ConfigRow])[] = Object.entries(options);

  it('parse to the same value when the default is written explicitly', () => {
    const context = { config: { learners: 0 }, servers: 5 };
    for (const [key, row] of rows)
      if ('default' in row.schema)
        expect(row.read(key, row.schema['default'], context), key).toEqual(
          row.read(key, undefined, context),
        );
  });

  it('have a one-sentence description and require only existing keys', () => {
    expect(rows.length).toBeGreaterThan(0);
    for (const [key, { sentence, needs }] of rows) {
      expect(sentence, key).toMatch(/^[A-Z].{15,}\.$/);
      const [other, value] = needs?.split(': ') ?? [];
      if (other !== undefined) expect(options, key).toHaveProperty(other);
      if (value !== undefined) expect(options[other!]!.type, key).toContain(value);
    }
  });
});
