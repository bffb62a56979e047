import { z } from 'zod';

import {
  meaningOf,
  type ConfigRow,
  type ConfigTable,
} from '../../protocols/kit/config/config-table.ts';
import { PROTOCOLS } from '../registry.ts';
import { scenarioSchema } from './schema.ts';
import { serviceSchema } from './service-schema.ts';

/**
 * The schema for editors: JSON Schema draft 2020-12. A file has services, or names a protocol, whose keys are then those of `config:`.
 */
export function scenarioJsonSchema(): unknown {
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    if: { type: 'object', required: ['services'] },
    then: schemaOf(serviceSchema),
    else: { ...schemaOf(scenarioSchema), allOf: configsOfProtocols() },
  };
}

function schemaOf(shape: z.ZodType): object {
  const schema = z.toJSONSchema(shape, { io: 'input', unrepresentable: 'any' });
  return Object.fromEntries(Object.entries(schema).filter(([key]) => key !== '$schema'));
}

function configsOfProtocols(): object[] {
  return Object.values(PROTOCOLS).flatMap(({ name, configTable }) =>
    configTable === undefined
      ? []
      : [
          {
            if: { properties: { protocol: { const: name } }, required: ['protocol'] },
            then: { type: 'object', properties: { config: configSchema(configTable) } },
          },
        ],
  );
}

function configSchema(table: ConfigTable): object {
  const properties = Object.entries(table).map(([key, row]) => [key, keySchema(row)] as const);
  return {
    type: 'object',
    properties: Object.fromEntries(properties),
    additionalProperties: false,
  };
}

/** Some editors do not show a `default`, and one in words is none to them. */
function keySchema(row: ConfigRow): object {
  return { description: `${meaningOf(row)} Default: ${row.preset}`, ...row.schema };
}
