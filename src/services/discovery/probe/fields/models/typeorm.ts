// Overview: Observes the TypeORM entities that a service creates, saves or updates.

import type { JsonSchema } from '../../observations.ts';
import type { PackageWatcher } from '../field-recorder.ts';
import { buildObject, type Field, keepLiteral } from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';
import { convertColumnType } from './column-types.ts';

interface Column {
  readonly propertyPath: string;
  readonly type: string | { readonly name: string };
  readonly length: string;
  readonly default?: unknown;
  readonly enum?: readonly unknown[];
  readonly isNullable: boolean;
  readonly isArray: boolean;
  readonly isGenerated: boolean;
  readonly isCreateDate: boolean;
  readonly isUpdateDate: boolean;
  readonly isDeleteDate: boolean;
  readonly isVersion: boolean;
  readonly isVirtualProperty?: boolean;
  readonly referencedColumn?: { readonly entityMetadata: Entity };
}

interface Entity {
  readonly name: string;
  readonly columns: readonly Column[];
  readonly relations: readonly { readonly propertyPath: string }[];
}

interface DataSource {
  getMetadata(target: unknown): Entity;
}

interface EntityManager {
  readonly dataSource?: DataSource;
  /** The name of `dataSource` before version 1. */
  readonly connection: DataSource;
}

/** The index of the data among the arguments that follow the entity. Repositories call these. */
const DATA_INDEXES = { create: 0, preload: 0, save: 0, insert: 0, upsert: 0, merge: 1, update: 1 };

export const watchTypeOrm: PackageWatcher = (recorder) => (file, exports) => {
  if (!file.endsWith('/typeorm/entity-manager/EntityManager.js')) return;
  const prototype = readPath(exports, 'EntityManager.prototype');
  for (const [method, index] of Object.entries(DATA_INDEXES))
    observeCalls(
      prototype,
      method,
      (manager: EntityManager, target: unknown, ...args: unknown[]) => {
        const [first] = [target].flat();
        // `save(user)` names no entity, and an `EntitySchema` has its name in its options.
        const key =
          typeof first === 'object'
            ? (readPath(first, 'options.name') ?? first?.constructor)
            : first;
        const entity = (manager.dataSource ?? manager.connection).getMetadata(key);
        const fields = entity.columns.filter((column) => !isGenerated(column)).map(convertColumn);
        const internal = [...entity.columns.filter(isGenerated), ...entity.relations];
        const internalKeys = internal.map(({ propertyPath }) => propertyPath);
        recorder.addModel(entity.name, buildObject(fields), args[index], internalKeys);
      },
    );
};

function isGenerated(column: Column): boolean {
  const { isCreateDate, isUpdateDate, isDeleteDate, isVersion, isVirtualProperty = false } = column;
  const isTimestamp = isCreateDate || isUpdateDate || isDeleteDate;
  return column.isGenerated || isTimestamp || isVersion || isVirtualProperty;
}

function convertColumn(column: Column): Field {
  const { type } = column;
  const base = convertColumnType(typeof type === 'string' ? type : type.name);
  const schema: JsonSchema = {
    ...base,
    ...(type === 'date' && { format: 'date' }),
    maxLength: (base['type'] === 'string' && Number(column.length)) || undefined,
    enum: column.enum,
    default: keepLiteral(column.default),
    'x-references': column.referencedColumn?.entityMetadata.name,
  };
  return {
    // A relation without a column of its own has a path such as `author.id`.
    path: column.propertyPath.split('.'),
    schema: column.isArray ? { type: 'array', items: schema } : schema,
    isRequired: !column.isNullable && column.default === undefined,
  };
}
