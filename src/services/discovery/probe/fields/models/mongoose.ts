// Overview: Observes the Mongoose models that a service constructs, changes or updates.

import { omitUndefined } from '../../../../../util/index.ts';
import type { JsonSchema } from '../../observations.ts';
import type { PackageWatcher } from '../field-recorder.ts';
import { buildObject, convertLimit, keepLiteral, MAX_DEPTH } from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';
import { convertColumnType } from './column-types.ts';
import { convertRule } from '../validators/validator-rules.ts';

interface SchemaType {
  readonly instance?: string;
  readonly isRequired?: boolean;
  readonly defaultValue?: unknown;
  readonly options: Readonly<Record<string, unknown>>;
  readonly validators: readonly Readonly<Record<string, unknown>>[];
  readonly schema?: Schema;
  readonly embeddedSchemaType?: SchemaType;
  /** The name of `embeddedSchemaType` before version 9. */
  readonly caster?: SchemaType;
}

interface Schema {
  readonly paths: Readonly<Record<string, SchemaType>>;
  readonly options: { readonly versionKey?: unknown };
  readonly $timestamps?: Readonly<Record<string, unknown>>;
}

interface Model {
  /** Subdocuments have none. */
  readonly modelName?: string;
  readonly schema: Schema;
}

interface Document {
  readonly constructor: Model;
}

interface Query {
  readonly model: Model;
  getUpdate(): unknown;
}

export const watchMongoose: PackageWatcher = (recorder) => {
  const addModel = ({ modelName, schema }: Model, data?: unknown): void => {
    if (modelName !== undefined)
      recorder.addModel(modelName, convertSchema(schema, []), data, listGenerated(schema));
  };
  return (file, exports) => {
    if (!/\/mongoose\/lib\/(document|model|query)\.js$/.test(file)) return;
    const prototype = readPath(exports, 'prototype');
    if (file.endsWith('/query.js'))
      observeCalls(prototype, 'exec', (query: Query) => {
        if (query.getUpdate()) addModel(query.model);
      });
    else if (file.endsWith('/model.js'))
      observeCalls(prototype, 'save', (document: Document) => {
        addModel(document.constructor);
      });
    else {
      // The constructor calls `$__buildDoc` and then `$set`. Query results get no data in either.
      for (const method of ['$__buildDoc', '$set', 'set'])
        observeCalls(prototype, method, (document: Document, data: unknown) => {
          if (typeof data === 'object' && data !== null) addModel(document.constructor, data);
        });
      observeCalls(prototype, 'invalidate', (_document, path: string, error: Error | string) => {
        recorder.addIssue({
          path: [path],
          message: typeof error === 'string' ? error : error.message,
        });
      });
    }
  };
};

function listGenerated({ paths, options, $timestamps = {} }: Schema): string[] {
  const id = paths['_id']?.defaultValue === undefined ? [] : ['_id'];
  return [...id, options.versionKey, ...Object.values($timestamps)].map(String);
}

/** `parents` holds the enclosing schemas. */
function convertSchema(schema: Schema, parents: readonly Schema[]): JsonSchema {
  if (parents.includes(schema) || parents.length > MAX_DEPTH) return { type: 'object' };
  const generated = listGenerated(schema);
  return buildObject(
    Object.entries(schema.paths)
      // `$*` stands for the values of a map.
      .filter(([name]) => !generated.includes(name) && !name.includes('$*'))
      .map(([name, type]) => ({
        path: name.split('.'),
        schema: convertType(type, [...parents, schema]),
        isRequired: type.isRequired === true && type.defaultValue === undefined,
      })),
  );
}

function convertType(type: SchemaType, parents: readonly Schema[]): JsonSchema {
  const { instance = '', schema, options, validators } = type;
  const reference = keepLiteral(options['ref']) ?? readPath(options['ref'], 'modelName');
  if (instance.endsWith('Array')) {
    const item = type.embeddedSchemaType ?? type.caster;
    const items = schema ? convertSchema(schema, parents) : item && convertType(item, parents);
    return { type: 'array', items: { 'x-references': reference, ...items } };
  }
  if (schema !== undefined) return convertSchema(schema, parents);
  const base = convertColumnType(instance);
  const rules = validators.map((rule) =>
    omitUndefined({
      // A validator such as `validator.isEmail` is recognized by its name.
      ...convertRule(String(readPath(rule, 'validator.name')), []),
      ...convertLimit(base['type'], 'min', rule['minlength'] ?? rule['min']),
      ...convertLimit(base['type'], 'max', rule['maxlength'] ?? rule['max']),
      enum: rule['enumValues'],
      pattern: readPath(rule, 'regexp.source'),
    }),
  );
  const own = omitUndefined({ default: keepLiteral(type.defaultValue), 'x-references': reference });
  return Object.assign({ ...base, ...own }, ...rules) as JsonSchema;
}
