import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { z } from 'zod';
import { describe, expect, it } from 'vitest';
import { createScenarioJsonSchema } from '../../../src/services/spec/json-schema.ts';
import * as values from '../../../src/scenario/spec/schema-values.ts';
import { scenarioText } from '../../scenario/spec/marked-file.ts';

const SCENARIOS = fileURLToPath(new URL('../../../scenarios/', import.meta.url));
const written: unknown = JSON.parse(readFileSync(join(SCENARIOS, 'scenario.schema.json'), 'utf8'));
type Schema = Parameters<typeof z.fromJSONSchema>[0];
interface ForProtocol {
  readonly if: { readonly properties: { readonly protocol: { readonly enum: string[] } } };
  readonly then: Schema;
}
// Zod does not support `if`/`then`, so each protocol's branch becomes a separate validator.
const { then: services, else: protocols } = written as {
  readonly then: Schema;
  readonly else: { readonly allOf: readonly ForProtocol[] };
};
const { allOf, ...general } = protocols;
const validator = z.fromJSONSchema(general);
const serviceValidator = z.fromJSONSchema(services);
const ofProtocol = new Map(
  allOf.map((one) => [one.if.properties.protocol.enum[0]!, z.fromJSONSchema(one.then)]),
);

function listErrors(file: unknown): string {
  const own = ofProtocol.get((file as { protocol: string }).protocol)!;
  return [validator, own]
    .map((one) => z.prettifyError(one.safeParse(file).error ?? new z.ZodError([])))
    .join('');
}
const bundled = readdirSync(SCENARIOS, { recursive: true })
  .map(String)
  .filter((file) => file.endsWith('.yaml'));

/** Lists each key of a schema at any depth, with its path and description. */
function listKeys(schema: unknown, path = ''): [path: string, description?: string][] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, ...rest } = schema as { properties?: object };
  return [
    ...Object.entries(properties).flatMap(([key, inner]): [string, string?][] => [
      [`${path}.${key}`, inner.description],
      ...listKeys(inner, `${path}.${key}`),
    ]),
    ...Object.values(rest).flatMap((inner) => listKeys(inner, path)),
  ];
}

describe('the published JSON Schema', () => {
  it('describes every key, with more than the format of its value', () => {
    const keys = listKeys(createScenarioJsonSchema());
    expect(keys.map(([path]) => path)).toEqual(
      expect.arrayContaining(['.services.redis.quorum', '.config.tiers.adaptiveLimit.max']),
    );
    const formats = Object.values(values).map((one) => (one as z.ZodType).description);
    const undescribed = keys.filter(([, text]) => !text?.trim() || formats.includes(text));
    expect(undescribed.map(([path]) => path)).toEqual([]);
  });

  it('matches `splitbrain scenario schema` (regenerate it after changing the schema)', () => {
    expect(written).toEqual(JSON.parse(JSON.stringify(createScenarioJsonSchema())));
  });

  it.each(bundled)('accepts %s', (file) => {
    const text = readFileSync(join(SCENARIOS, file), 'utf8');
    expect(listErrors(parse(text))).toBe('');
  });

  it.each(bundled)('is referenced by %s, so that editors find it', (file) => {
    const text = readFileSync(join(SCENARIOS, file), 'utf8');
    expect(text).toMatch(/^# yaml-language-server: \$schema=\.\.\/scenario\.schema\.json\n/);
  });

  it.each(['fualts: []', 'seed: []', 'duration: 5', 'network: { loss: 5 }', 'topology: { a: 1 }'])(
    'rejects %s',
    (line) => {
      expect(validator.safeParse(parse(scenarioText(line))).success).toBe(false);
    },
  );

  const shop = {
    name: 'shop',
    services: {
      api: { entry: './server.js', replicas: 2, env: { PORT: 3000 } },
      cache: 'redis',
      payments: { http: { 'POST /v1/charges': { status: 201 }, lostResponseRate: 0.1 } },
    },
    clients: { entry: './buyer.js', count: 2 },
  };

  it('accepts services', () => {
    expect(serviceValidator.safeParse(shop).error).toBeUndefined();
  });

  it.each([
    { faults: 'defualt' },
    { services: { cache: 'redsi' } },
    { services: { cache: { redis: { persistance: 'no' } } } },
    { clients: 2 },
  ])('rejects a services file with %j', (wrong) => {
    expect(serviceValidator.safeParse({ ...shop, ...wrong }).success).toBe(false);
  });

  it.each([
    ['raft', 'heartbaet: 50ms', 'heartbaet'],
    ['raft', 'heartbeat: 50', 'heartbeat'],
    ['raft', 'ttl: 10s', 'ttl'],
    ['redlock', 'wait: pool', 'wait'],
    ['messaging', 'queues: 17', 'queues'],
  ])('rejects for %s: %s', (protocol, line, key) => {
    expect(listErrors({ protocol, config: parse(line) as object })).toContain(key);
  });
});
