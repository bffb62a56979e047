// Overview: Observes Yup, and converts the result of its `describe()`.

import type { JsonSchema } from '../../observations.ts';
import type { PackageWatcher } from '../field-recorder.ts';
import { buildObject, convertLimit, keepLiteral } from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';

interface Test {
  readonly name?: string;
  readonly params?: Readonly<Record<string, unknown>>;
}

interface Description {
  readonly type: string;
  readonly optional?: boolean;
  readonly default?: unknown;
  readonly oneOf?: readonly unknown[];
  readonly tests?: readonly Test[];
  readonly fields?: Readonly<Record<string, Description>>;
  readonly innerType?: Description;
}

interface Schema {
  describe(): Description;
}

interface Failure extends Error {
  readonly path?: string;
  readonly inner: readonly Failure[];
}

const TESTS: Readonly<Record<string, JsonSchema>> = {
  integer: { type: 'integer' },
  email: { format: 'email' },
  url: { format: 'uri' },
  uuid: { format: 'uuid' },
  datetime: { format: 'date-time' },
};

export const watchYup: PackageWatcher = (recorder) => (file, exports) => {
  if (!/\/yup\/(lib\/)?index\.js$/.test(file)) return;
  const prototype =
    readPath(exports, 'Schema.prototype') ?? readPath(exports, 'BaseSchema.prototype');
  for (const method of ['validate', 'validateSync'])
    observeCalls(
      prototype,
      method,
      (schema: Schema, value: unknown, options?: { path?: string }) => {
        // Before version 1, an object calls this method for each of its fields.
        if (options?.path) return undefined;
        const { addIssues } = recorder.addValidation(value, () => convert(schema.describe()));
        return (outcome: unknown) => {
          if (!(outcome instanceof Error)) return;
          const error = outcome as Failure;
          const failures = error.inner.length > 0 ? error.inner : [error];
          addIssues(
            failures.map(({ path, message }) => ({
              path: path?.match(/[^.[\]]+/g) ?? [],
              message,
            })),
          );
        };
      },
    );
};

function convert(description: Description): JsonSchema {
  const { type, oneOf = [], tests = [] } = description;
  const values = oneOf.filter((value) => keepLiteral(value) !== undefined);
  return Object.assign(
    { ...convertType(description), default: keepLiteral(description.default) },
    values.length > 0 ? { enum: values } : {},
    ...tests.map((test) => convertTest(type, test)),
  ) as JsonSchema;
}

function convertType({ type, fields = {}, innerType }: Description): JsonSchema {
  if (type === 'date') return { type: 'string', format: 'date-time' };
  if (type === 'array') return { type, items: innerType && convert(innerType) };
  if (type !== 'object') return ['string', 'number', 'boolean'].includes(type) ? { type } : {};
  return buildObject(
    Object.entries(fields).map(([name, field]) => ({
      path: [name],
      schema: convert(field),
      isRequired:
        field.optional === false || (field.tests ?? []).some((t) => t.name === 'required'),
    })),
  );
}

function convertTest(type: string, { name = '', params = {} }: Test): JsonSchema {
  const { min, max, length, more, less, regex } = params;
  return {
    ...convertLimit(type, 'min', min ?? length),
    ...convertLimit(type, 'max', max ?? length),
    ...(typeof more === 'number' && { exclusiveMinimum: more }),
    ...(typeof less === 'number' && { exclusiveMaximum: less }),
    ...(TESTS[name] ?? (regex instanceof RegExp && { pattern: regex.source })),
  };
}
