// Overview: Observes Zod 3. Its schemas are converted by hand, because the converters on npm import
// a copy of Zod that may differ from the service's.

import type { JsonSchema } from '../../observations.ts';
import type { Issue, PackageWatcher } from '../field-recorder.ts';
import {
  buildObject,
  convertLimit,
  keepLiteral,
  listEnumValues,
  MAX_DEPTH,
} from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';

interface Check {
  readonly kind: string;
  readonly value?: unknown;
  readonly inclusive?: boolean;
  readonly regex?: RegExp;
}

/** Each type has only some of these. */
interface Definition {
  readonly typeName: string;
  readonly checks: readonly Check[];
  readonly shape: () => Record<string, Schema>;
  readonly getter: () => Schema;
  readonly defaultValue: () => unknown;
  readonly options: { values(): Iterable<Schema> };
  readonly items: readonly Schema[];
  readonly values: object;
  readonly value: unknown;
  readonly type: Schema;
  readonly left: Schema;
  readonly right: Schema;
  readonly valueType: Schema;
  readonly innerType?: Schema;
  readonly schema?: Schema;
  readonly in?: Schema;
  readonly minLength?: Check | null;
  readonly maxLength?: Check | null;
  readonly exactLength?: Check | null;
}

interface Schema {
  readonly _def: Definition;
}

interface Result {
  readonly error?: { readonly issues: Issue[] };
  readonly issues?: Issue[];
}

const FORMATS: Readonly<Record<string, string>> = {
  email: 'email',
  uuid: 'uuid',
  url: 'uri',
  date: 'date',
  datetime: 'date-time',
  time: 'time',
  ip: 'ipv4',
};

export const watchZod3: PackageWatcher = (recorder) => (file, exports) => {
  if (!/\/zod\/.*\b(types\.c?js|index\.mjs)$/.test(file)) return;
  // The other methods call these.
  for (const method of ['safeParse', 'safeParseAsync', '~validate'])
    observeCalls(
      readPath(exports, 'ZodType.prototype'),
      method,
      (schema: Schema, value: unknown) => {
        const { addIssues } = recorder.addValidation(value, () => convert(schema, []));
        return (result: Result) => {
          addIssues(result.error?.issues ?? result.issues ?? []);
        };
      },
    );
};

/** `parents` holds the enclosing schemas that are objects or lazy. */
function convert(schema: Schema, parents: readonly Schema[]): JsonSchema {
  if (parents.length > MAX_DEPTH || parents.includes(schema)) return {};
  const definition = schema._def;
  const child = (inner: Schema): JsonSchema => convert(inner, parents);
  switch (definition.typeName) {
    case 'ZodString':
      return convertChecks('string', definition.checks);
    case 'ZodNumber':
      return convertChecks('number', definition.checks);
    case 'ZodBigInt':
      return { type: 'integer' };
    case 'ZodBoolean':
      return { type: 'boolean' };
    case 'ZodNull':
      return { type: 'null' };
    case 'ZodDate':
      return { type: 'string', format: 'date-time' };
    case 'ZodLiteral':
      return { enum: [definition.value] };
    case 'ZodEnum':
    case 'ZodNativeEnum':
      return { enum: listEnumValues(definition.values) };
    case 'ZodObject':
      return buildObject(
        Object.entries(definition.shape()).map(([name, field]) => ({
          path: [name],
          schema: convert(field, [...parents, schema]),
          isRequired: !isOptional(field),
        })),
      );
    case 'ZodRecord':
      return { type: 'object', additionalProperties: child(definition.valueType) };
    case 'ZodArray':
      return {
        type: 'array',
        items: child(definition.type),
        minItems: (definition.exactLength ?? definition.minLength)?.value,
        maxItems: (definition.exactLength ?? definition.maxLength)?.value,
      };
    case 'ZodTuple':
      return { type: 'array', prefixItems: definition.items.map(child) };
    case 'ZodUnion':
    case 'ZodDiscriminatedUnion':
      return { anyOf: Array.from(definition.options.values(), child) };
    case 'ZodIntersection':
      return { allOf: [child(definition.left), child(definition.right)] };
    case 'ZodLazy':
      return convert(definition.getter(), [...parents, schema]);
    case 'ZodBranded':
      return child(definition.type);
    case 'ZodDefault':
      return { ...child(definition.innerType!), default: keepLiteral(definition.defaultValue()) };
    default: {
      const inner = findInner(definition);
      return inner === undefined ? {} : child(inner);
    }
  }
}

/** Looks inside a modifier, an effect or a pipe. */
function findInner(definition: Definition): Schema | undefined {
  return definition.innerType ?? definition.schema ?? definition.in;
}

/** Zod's own `isOptional` would run the service's refinements. */
function isOptional({ _def: definition }: Schema): boolean {
  if (/^Zod(Optional|Default|Catch|Any|Unknown|Undefined)$/.test(definition.typeName)) return true;
  const inner = findInner(definition);
  return inner !== undefined && isOptional(inner);
}

function convertChecks(type: string, checks: readonly Check[]): JsonSchema {
  const parts = checks.map(({ kind, value, inclusive, regex }): JsonSchema => {
    if (kind === 'min' && inclusive === false) return { exclusiveMinimum: value };
    if (kind === 'max' && inclusive === false) return { exclusiveMaximum: value };
    if (kind === 'min' || kind === 'max') return convertLimit(type, kind, value);
    if (kind === 'length') return { minLength: value, maxLength: value };
    if (kind === 'int') return { type: 'integer' };
    if (kind === 'multipleOf') return { multipleOf: value };
    if (kind === 'regex') return { pattern: regex?.source };
    return kind in FORMATS ? { format: FORMATS[kind] } : {};
  });
  return Object.assign({ type }, ...parts) as JsonSchema;
}
