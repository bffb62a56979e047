import {
  findPostgresParser,
  logInToPostgres,
  runPostgres,
  type ServerSocket,
} from '../../queries/index.ts';
import type { DatabaseEndpoint } from '../../servers/index.ts';
import { MAX_ROWS, SEQUENCE_GAP, type Row, type Table } from './table.ts';

interface Relation {
  readonly schema: string;
  readonly name: string;
  /** The name and type OID of each column, and whether it is in the primary key. */
  readonly columns: readonly (readonly [string, number, boolean])[];
}

interface StoredRow {
  readonly relation: number;
  /** A condition that matches only this version of the row. */
  readonly location: string;
  readonly record: string;
}

/** Leaves out the tables of extensions, and those that a lock keeps from being read. */
const LIST_RELATIONS = `
  select nspname as schema, relname as name, (
    select json_agg(json_build_array(attname, coalesce(nullif(typbasetype, 0), atttypid)::int8,
      exists (select from pg_index where indrelid = c.oid and indisprimary and attnum = any(indkey))
    ) order by attnum)
    from pg_attribute join pg_type t on t.oid = atttypid
    where attrelid = c.oid and attnum > 0 and not attisdropped
  ) as columns
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind in ('r', 'p') and not relispartition and relnatts > 0
    and nspname !~ '^(pg_|information_schema$)'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
    and c.oid not in (select relation from pg_locks where mode = 'AccessExclusiveLock' and relation is not null)
  order by 1, 2`;

const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`;
const formatName = ({ schema, name }: Relation): string => `${quote(schema)}.${quote(name)}`;
const listKeyFields = ({ columns }: Relation): string[] =>
  columns.filter(([, , isKey]) => isKey).map(([name]) => name);

export async function* readPostgres(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
): AsyncIterable<Table> {
  await logInToPostgres(socket, endpoint);
  const relations = (await runPostgres(socket, LIST_RELATIONS)) as unknown as Relation[];
  if (relations.length === 0) return;
  const query = relations.map(selectRows).join(' union all ');
  const all = (await runPostgres(socket, query)) as unknown as StoredRow[];
  for (const [index, relation] of relations.entries()) {
    const { schema, name } = relation;
    const stored = all.filter((row) => row.relation === index);
    yield {
      suffix: schema === 'public' ? `.${name}` : `.${schema}.${name}`,
      keyFields: listKeyFields(relation),
      rows: stored.map(createRecordParser(relation)),
      write: async (rowIndex, field, value) => {
        // Without the timeout, the update could happen after the caller has given up on it.
        const update = `set lock_timeout = '1s'; update ${formatName(relation)}
          set ${quote(field)} = '${value}' where ${stored[rowIndex]!.location} returning 1`;
        return (await runPostgres(socket, update)).length === 1;
      },
    };
  }
}

export async function advancePostgresSequences(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
): Promise<void> {
  await logInToPostgres(socket, endpoint);
  await runPostgres(
    socket,
    `select nextval(oid) from pg_class, generate_series(1, ${SEQUENCE_GAP}) where relkind = 'S' and relpersistence <> 't'`,
  );
}

/** A row is selected as text, so that tables with different columns fit into one result. */
function selectRows(relation: Relation, index: number): string {
  const order =
    listKeyFields(relation)
      .map((name) => `t.${quote(name)}`)
      .join() || '3';
  return `(select ${index} as relation, format('tableoid = %s and ctid = %L', tableoid, ctid) as location,
    row(t.*)::text as record from ${formatName(relation)} t order by ${order} limit ${MAX_ROWS})`;
}

/** Parses `(1,"a ""b""",)`, in which an empty field is NULL. */
function createRecordParser({ columns }: Relation): (row: StoredRow) => Row {
  const parsers = columns.map(([name, oid]) => [name, findPostgresParser(oid)] as const);
  return ({ record }) => {
    const fields = [...record.matchAll(/[(,]((?:"[^"]*")+|[^,)]*)/g)].map(([, text]) => text!);
    return Object.fromEntries(
      parsers.map(([name, parse], at) => {
        const text = fields[at]!;
        if (text === '') return [name, null];
        return [
          name,
          parse(text.startsWith('"') ? text.slice(1, -1).replace(/(["\\])\1/g, '$1') : text),
        ];
      }),
    );
  };
}
