// Overview: Converts the rules of class-validator and express-validator. Both take most of their
// names and arguments from validator.js.

import { isRecord, omitUndefined } from '../../../../../util/index.ts';
import type { JsonSchema } from '../../observations.ts';
import { listEnumValues } from '../json-schema.ts';
import { readPath } from '../../patch.ts';

const text = (keywords: JsonSchema = {}): JsonSchema => ({ type: 'string', ...keywords });

/** The keys are in lower case, because the libraries differ in names such as `isURL`. */
const FIXED_RULES: Readonly<Record<string, JsonSchema>> = {
  isstring: text(),
  isboolean: { type: 'boolean' },
  isarray: { type: 'array' },
  isobject: { type: 'object' },
  isnumber: { type: 'number' },
  isnumeric: { type: 'number' },
  isdecimal: { type: 'number' },
  iscurrency: text({ pattern: '^[1-9][0-9]$' }),
  islatitude: { type: 'number', minimum: -90, maximum: 90 },
  islongitude: { type: 'number', minimum: -180, maximum: 180 },
  ispositive: { exclusiveMinimum: 0 },
  isnegative: { exclusiveMaximum: 0 },
  arraynotempty: { type: 'array', minItems: 1 },
  isemail: text({ format: 'email' }),
  isuuid: text({ format: 'uuid' }),
  isurl: text({ format: 'uri' }),
  isip: text({ format: 'ipv4' }),
  isfqdn: text({ format: 'hostname' }),
  ismongoid: text({ format: 'objectid' }),
  isdate: text({ format: 'date' }),
  isdatestring: text({ format: 'date-time' }),
  isiso8601: text({ format: 'date-time' }),
  isrfc3339: text({ format: 'date-time' }),
  isstrongpassword: text({ format: 'password' }),
  ismobilephone: text({ format: 'phone' }),
  isphonenumber: text({ format: 'phone' }),
  isalpha: text({ pattern: '^[a-zA-Z]+$' }),
  isalphanumeric: text({ pattern: '^[a-zA-Z0-9]+$' }),
  isnumberstring: text({ pattern: '^[0-9]+$' }),
  ishexcolor: text({ pattern: '^#[0-9a-f]{6}$' }),
  isbooleanstring: text({ enum: ['true', 'false'] }),
  isjson: text({ examples: ['{}'] }),
};

/** Returns no keywords for an unknown rule. */
export function convertRule(name: string, args: readonly unknown[]): JsonSchema {
  return omitUndefined(convertKeywords(name.toLowerCase(), args));
}

function convertKeywords(name: string, [first, second]: readonly unknown[]): JsonSchema {
  const option = (key: string): unknown => readPath(first, key);
  switch (name) {
    case 'isint':
    case 'isfloat':
      return {
        type: name === 'isint' ? 'integer' : 'number',
        minimum: option('min'),
        maximum: option('max'),
        exclusiveMinimum: option('gt'),
        exclusiveMaximum: option('lt'),
      };
    case 'min':
    case 'max':
      return { [`${name}imum`]: first };
    case 'length':
    case 'islength':
      return isRecord(first)
        ? text({ minLength: first['min'], maxLength: first['max'] })
        : text({ minLength: first, maxLength: second });
    case 'minlength':
      return text({ minLength: first });
    case 'maxlength':
      return text({ maxLength: first });
    case 'arrayminsize':
      return { type: 'array', minItems: first };
    case 'arraymaxsize':
      return { type: 'array', maxItems: first };
    case 'matches':
      return text({ pattern: first instanceof RegExp ? first.source : first });
    case 'isin':
    case 'isenum':
      return typeof first === 'object' && first !== null ? { enum: listEnumValues(first) } : {};
    case 'equals':
      return { enum: [first] };
    default:
      return FIXED_RULES[name] ?? {};
  }
}
