import {
  formatMysqlLiteral,
  logInToMysql,
  runMysql,
  type ServerSocket,
} from '../../queries/index.ts';
import type { DatabaseEndpoint } from '../../servers/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { MAX_ROWS, SEQUENCE_GAP, type Row, type Table } from './table.ts';

interface Relation {
  readonly suffix: string;
  /** The qualified and quoted name. */
  readonly name: string;
  readonly fields: string[];
  readonly keyFields: string[];
}

const IS_USER_TABLE = `table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')`;
const READ_CATALOG = `
  select table_schema as db, table_name as name from information_schema.tables
  where ${IS_USER_TABLE} and table_type in ('BASE TABLE', 'SYSTEM VERSIONED');
  select table_schema as db, table_name as name, column_name as field, column_key = 'PRI' as isKey
  from information_schema.columns where ${IS_USER_TABLE} order by 1, 2, ordinal_position;
  show open tables where in_use > 0`;

const quote = (name: unknown): string => `\`${String(name).replaceAll('`', '``')}\``;
const formatName = (database: unknown, table: unknown): string =>
  `${quote(database)}.${quote(table)}`;

export async function* readMysql(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
): AsyncIterable<Table> {
  await logInToMysql(socket, endpoint);
  const [tables = [], columns = [], inUse = []] = await runMysql(socket, READ_CATALOG);
  const relations = listRelations(tables, columns, endpoint);
  // A table that is in use may be locked, so it must not hold up the others.
  const busy = new Set(inUse.map((row) => formatName(row['Database'], row['Table'])));
  const batches = [
    relations.filter(({ name }) => !busy.has(name)),
    ...relations.filter(({ name }) => busy.has(name)).map((relation) => [relation]),
  ];
  for (const batch of batches.filter(({ length }) => length > 0)) {
    const results = await runMysql(socket, batch.map(selectRows).join(';'));
    yield* batch.map((relation, at) => createTable(socket, relation, results[at]!));
  }
}

export async function advanceMysqlSequences(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
): Promise<void> {
  await logInToMysql(socket, endpoint);
  // Without the timeout, a change could happen after the caller has given up on it.
  await runMysql(socket, 'set lock_wait_timeout = 1');
  const [tables = []] = await runMysql(
    socket,
    `select table_schema as db, table_name as name, auto_increment as next
    from information_schema.tables where ${IS_USER_TABLE} and auto_increment is not null order by 1, 2`,
  );
  for (const { db, name, next } of tables)
    await runMysql(
      socket,
      `alter table ${formatName(db, name)} auto_increment = ${Number(next) + SEQUENCE_GAP}`,
    );
}

function listRelations(
  tables: readonly Row[],
  columns: readonly Row[],
  { database }: DatabaseEndpoint,
): Relation[] {
  const names = new Set(tables.map((row) => formatName(row['db'], row['name'])));
  const relations = new Map<string, Relation>();
  for (const column of columns) {
    const { db, name: table, field } = column as Record<'db' | 'name' | 'field', string>;
    const name = formatName(db, table);
    if (!names.has(name)) continue;
    const suffix = db === database ? `.${table}` : `.${db}.${table}`;
    const relation = getOrCreate(relations, name, () => ({
      suffix,
      name,
      fields: [],
      keyFields: [],
    }));
    relation.fields.push(field);
    if (column['isKey'] === 1) relation.keyFields.push(field);
  }
  return [...relations.values()];
}

function listIdentifyingFields({ fields, keyFields }: Relation): string[] {
  return keyFields.length > 0 ? keyFields : fields;
}

function selectRows(relation: Relation): string {
  const order = listIdentifyingFields(relation).map(quote).join();
  return `select * from ${relation.name} order by ${order} limit ${MAX_ROWS}`;
}

function createTable(socket: ServerSocket, relation: Relation, rows: readonly Row[]): Table {
  const { suffix, name, keyFields } = relation;
  const write: Table['write'] = async (rowIndex, field, value) => {
    const row = rows[rowIndex]!;
    const condition = listIdentifyingFields(relation)
      .map((key) => `${quote(key)} <=> ${formatMysqlLiteral(row[key])}`)
      .join(' and ');
    // Without the timeout, the update could happen after the caller has given up on it.
    await runMysql(socket, 'set innodb_lock_wait_timeout = 1');
    const [result] = await runMysql(
      socket,
      `update ${name} set ${quote(field)} = ${value} where ${condition} limit 1; select row_count() as count`,
    );
    return result![0]!['count'] === 1 || row[field] === value;
  };
  return { suffix, keyFields, rows, write };
}
