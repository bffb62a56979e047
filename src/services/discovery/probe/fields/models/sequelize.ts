// Overview: Observes the Sequelize models that a service builds, saves or updates.

import { isRecord } from '../../../../../util/index.ts';
import type { JsonSchema } from '../../observations.ts';
import type { PackageWatcher } from '../field-recorder.ts';
import { buildObject, keepLiteral } from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';
import { convertRule } from '../validators/validator-rules.ts';
import { convertColumnType } from './column-types.ts';

interface Attribute {
  readonly type: string | { readonly key: string; readonly _length?: number };
  readonly allowNull?: boolean;
  readonly defaultValue?: unknown;
  readonly primaryKey?: boolean;
  readonly autoIncrement?: boolean;
  readonly values?: readonly string[];
  readonly references?: { readonly model: unknown };
  readonly validate?: Readonly<Record<string, unknown>>;
}

interface Model {
  readonly name: string;
  readonly tableName: string;
  readonly rawAttributes: Readonly<Record<string, Attribute>>;
  readonly _timestampAttributes: Readonly<Record<string, string>>;
  readonly sequelize: { readonly models: Readonly<Record<string, Model>> };
}

interface Instance {
  readonly constructor: Model;
}

interface Failure {
  readonly errors?: readonly { readonly path: string; readonly message: string }[];
}

export const watchSequelize: PackageWatcher = (recorder) => (file, exports) => {
  if (!/\/sequelize\/(dist\/)?lib\/model\.js$/.test(file)) return;
  const addModel = (model: Model, data?: unknown): void => {
    recorder.addModel(model.name, convertModel(model), data, listGenerated(model));
  };
  const prototype = readPath(exports, 'prototype');
  observeCalls(exports, 'update', addModel);
  observeCalls(
    prototype,
    '_initValues',
    (self: Instance, data, options: { isNewRecord: boolean }) => {
      // Query results are built in the same way.
      if (options.isNewRecord) addModel(self.constructor, data);
    },
  );
  observeCalls(prototype, 'update', (self: Instance, data) => {
    addModel(self.constructor, data);
  });
  observeCalls(prototype, 'validate', (self: Instance) => {
    addModel(self.constructor);
    return (outcome: unknown) => {
      if (!(outcome instanceof Error)) return;
      for (const { path, message } of (outcome as Failure).errors ?? [])
        recorder.addIssue({ path: [path], message });
    };
  });
};

function listGenerated({ rawAttributes, _timestampAttributes: timestamps }: Model): string[] {
  const ids = Object.entries(rawAttributes).filter(
    ([, { autoIncrement, primaryKey, defaultValue }]) =>
      autoIncrement === true || (primaryKey === true && defaultValue !== undefined),
  );
  return [...ids.map(([name]) => name), ...Object.values(timestamps)];
}

function convertModel(model: Model): JsonSchema {
  const generated = listGenerated(model);
  return buildObject(
    Object.entries(model.rawAttributes)
      .filter(([name]) => !generated.includes(name))
      .map(([name, attribute]) => ({
        path: [name],
        schema: convertAttribute(model, attribute),
        isRequired:
          (attribute.allowNull === false || attribute.primaryKey === true) &&
          attribute.defaultValue === undefined,
      })),
  );
}

function convertAttribute({ sequelize }: Model, attribute: Attribute): JsonSchema {
  const { type, references, validate = {} } = attribute;
  const table = readPath(references, 'model.tableName') ?? references?.model;
  const target = Object.values(sequelize.models).find(({ tableName }) => tableName === table);
  const rules = Object.entries(validate).map(([name, setting]) => {
    const args = isRecord(setting) && 'args' in setting ? setting['args'] : setting;
    const rule = { len: 'length', is: 'matches' }[name] ?? name;
    return setting === false ? {} : convertRule(rule, Array.isArray(args) ? args : [args]);
  });
  const column = convertColumnType(typeof type === 'string' ? type : type.key);
  return Object.assign(
    {
      maxLength: column['type'] === 'string' ? keepLiteral(readPath(type, '_length')) : undefined,
      enum: attribute.values,
      default: keepLiteral(attribute.defaultValue),
      'x-references': target?.name ?? keepLiteral(table),
    },
    ...rules,
    // The rules test the value as a string, so the column decides the type.
    column,
  ) as JsonSchema;
}
