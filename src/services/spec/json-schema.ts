import { z } from 'zod';

import { describeRow, type ConfigRow, type ConfigTable } from '../../protocols/index.ts';
import { PROTOCOLS } from '../../scenario/model/registry.ts';
import { addSynonyms, listSpellings } from './json-synonyms.ts';
import { SYNONYMS } from '../../scenario/spec/spelling/synonyms.ts';
import { scenarioSchema } from '../../scenario/spec/schema.ts';
import { serviceSchema } from './service-schema.ts';
import { toRunSubject } from '../../scenario/model/subject.ts';

/**
 * Returns the JSON Schema (draft 2020-12) for editors. A file either has `services`, or names a
 * protocol, which determines the keys of `config`.
 */
export function createScenarioJsonSchema(): unknown {
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    if: { type: 'object', anyOf: [{ required: ['services'] }, { required: ['compose'] }] },
    then: createServicesSchema(),
    else: {
      ...(addSynonyms(toJsonSchema(scenarioSchema), SYNONYMS.keys) as object),
      allOf: listConfigSchemas(),
    },
  };
}

/** A services file takes synonyms only in its faults. */
function createServicesSchema(): object {
  const schema = toJsonSchema(serviceSchema) as {
    readonly properties: { readonly faults: object };
  };
  const faults = addSynonyms(schema.properties.faults, SYNONYMS.keys);
  return { ...schema, properties: { ...schema.properties, faults } };
}

function toJsonSchema(shape: z.ZodType): object {
  const schema = z.toJSONSchema(shape, { io: 'input', unrepresentable: 'any' });
  return Object.fromEntries(Object.entries(schema).filter(([key]) => key !== '$schema'));
}

function listConfigSchemas(): object[] {
  const { description } = scenarioSchema.shape.protocol;
  return Object.values(PROTOCOLS)
    .map(toRunSubject)
    .flatMap(({ name, options }) =>
      options === undefined
        ? []
        : [
            {
              if: {
                properties: {
                  protocol: { description, enum: [name, ...listProtocolSynonyms(name)] },
                },
                required: ['protocol'],
              },
              then: {
                type: 'object',
                properties: {
                  config: addSynonyms(createConfigSchema(name, options), SYNONYMS.config),
                },
              },
            },
          ],
    );
}

/** `protocol: cache` takes the keys of a cache under `config`, so the keys of `tiers` do not apply. */
function listProtocolSynonyms(name: string): string[] {
  return name === 'tiers' ? [] : listSpellings(name, SYNONYMS.protocols);
}

function createConfigSchema(protocol: string, table: ConfigTable): object {
  const properties = Object.entries(table).map(
    ([key, row]) => [key, createKeySchema(row)] as const,
  );
  return {
    description: `settings of ${protocol}; see \`splitbrain list --protocols ${protocol}\``,
    type: 'object',
    properties: Object.fromEntries(properties),
    additionalProperties: false,
  };
}

/**
 * The default is part of the description, because some editors do not show `default`, and some
 * defaults are prose.
 */
function createKeySchema(row: ConfigRow): object {
  return { description: `${describeRow(row)} Default: ${row.preset}`, ...row.schema };
}
