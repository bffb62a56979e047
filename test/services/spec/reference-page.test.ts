import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { createScenarioJsonSchema } from '../../../src/services/spec/json-schema.ts';

const page = readFileSync(
  new URL('../../../docs/reference/scenario-file.md', import.meta.url),
  'utf8',
);

/** Lists the keys of a schema at every depth, except those that other pages document. */
function listKeys(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties: all = {}, ...rest } = schema as { properties?: object };
  const properties = Object.fromEntries(
    Object.entries(all).filter(([, inner]) => !('deprecated' in inner)),
  );
  return [
    ...Object.entries(properties).flatMap(([key, inner]) =>
      ['config', 'properties'].includes(key) ? [key] : [key, ...listKeys(inner)],
    ),
    ...Object.values(rest).flatMap(listKeys),
  ];
}

it('the scenario reference has every key of the schema', () => {
  const documented = new Set((page.match(/`[^`\n]+`/g) ?? []).join().match(/[\w-]+/g));
  const keys = listKeys(createScenarioJsonSchema());
  expect(keys).toContain('slowShare');
  expect([...new Set(keys)].filter((key) => !documented.has(key))).toEqual([]);
});
