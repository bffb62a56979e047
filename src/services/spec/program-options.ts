// The options of simulation(), simulate(), simTest() and campaign() that no scenario file has.
import { z } from 'zod';

import { PARSE_OPTIONS, Problems } from '../../scenario/spec/problems.ts';

const isFunction = (value: unknown): boolean => typeof value === 'function';
const isSeed = (value: unknown): boolean =>
  typeof value === 'string' ? value !== '' : Number.isSafeInteger(value);

const RANGE = /^(?:0x[\da-f]+|\d+)(?:\.\.(?:0x[\da-f]+|\d+))?$/i;
const SEEDS = "expected a count (500), a range ('17..40') or a list of seeds ([34, 73])";

const node = z.custom(
  (entry) =>
    Array.isArray(entry)
      ? entry.length === 2 && isFunction(entry[0]) && Number.isInteger(entry[1]) && entry[1] >= 0
      : isFunction(entry),
  'expected a class or a function, or one with a count, such as [Client, 2]',
);
const rule = z.custom(isFunction, 'expected a function, such as (sim) => true');
const rules = z.union(
  [z.custom(isFunction), z.record(z.string(), rule)],
  "expected rules by name, such as { 'one leader': (sim) => true }",
);

const optionsSchema = z
  .looseObject({
    nodes: z.record(z.string(), node),
    always: rules,
    eventually: rules,
    model: z.custom(
      (model) => model !== 'none' && (typeof model === 'string' || typeof model === 'object'),
      'expected the name of a model, a model, or null for none',
    ),
    trace: z.enum(['off', 'events', 'full']),
    seeds: z.custom(
      (seeds) =>
        Array.isArray(seeds)
          ? seeds.length > 0 && seeds.every(isSeed)
          : isSeed(seeds) && RANGE.test(String(seeds)) && Number(seeds) !== 0,
      SEEDS,
    ),
    freshSeeds: z.int().min(0),
    timeoutMs: z.custom(
      (ms) => typeof ms === 'number' && ms > 0,
      'expected a number of milliseconds, such as 60_000',
    ),
    shrink: z.boolean(),
    swarm: z.boolean(),
    requireCoverage: z.boolean(),
    change: z.record(z.string(), z.unknown()),
  })
  .partial();

/** Adds a problem for each invalid value. The entry point reports the keys that it does not have. */
export function addOptionProblems(options: object, problems: Problems): void {
  const issues = optionsSchema.safeParse(options, PARSE_OPTIONS).error?.issues ?? [];
  problems.addSchemaIssues(issues, () => []);
}

/** @throws ScenarioError that lists every invalid value. */
export function checkOptions(call: string, options: object): void {
  const problems = new Problems(call, { value: options });
  addOptionProblems(options, problems);
  problems.throwIfAny();
}
