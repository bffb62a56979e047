import { getMachines, RunDatabases, type SqliteConnection } from '../../runtime/index.ts';
import { FileError, type MachineFiles, type Simulation } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { ServiceActivity } from '../../activity/service-activity.ts';
import { MAX_ROWS, type Row, type Table } from './table.ts';

export type OpenFile = (files: MachineFiles, path: string) => SqliteConnection;
type Visit = (place: string, table: Table<boolean>) => void;

/** A database file, and the machines that have it on their disk or on a volume. */
interface SharedFile {
  readonly place: string;
  readonly views: { readonly files: MachineFiles; readonly path: string }[];
}

const LIST_COLUMNS = `
  select t.name as tableName, c.name, c.pk from pragma_table_list t, pragma_table_info(t.name, 'main') c
  where t.schema = 'main' and t.type = 'table' and t.name not glob 'sqlite_*' order by 1, c.pk, c.cid`;

const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Visits the tables of the files that services have opened, and of their in-memory databases. */
export function visitSqlite(simulation: Simulation, open: OpenFile, visit: Visit): void {
  const activity = ServiceActivity.find(simulation)!;
  const databases = RunDatabases.of(simulation);
  if (databases.files.size + databases.connections.size === 0) return;
  const state = { isDone: false };
  // Recovery and writes cost the node CPU time, which only an event can charge.
  simulation.control(simulation.nowUs, 'access SQLite', () => {
    const idle = [...databases.connections].filter(
      (one) =>
        one.vfs.owner.isAlive && activity.services.has(one.vfs.owner.id) && !one.isInTransaction,
    );
    for (const file of listFiles(activity, databases)) visitFile(file, open, idle, visit);
    const counts = new Map<number, number>();
    for (const connection of idle.filter((one) => one.findPath('main') === null)) {
      const node = connection.vfs.owner.id;
      const count = (counts.get(node) ?? 0) + 1;
      counts.set(node, count);
      visitTables(
        connection,
        `${nameNode(activity, node)}::memory:${count > 1 ? count : ''}`,
        visit,
      );
    }
    state.isDone = true;
    simulation.stop();
  });
  while (!state.isDone && simulation.limits.rejectedAt === null) simulation.run();
}

/** The first replica has the name of its service, so that places do not depend on the replica count. */
function nameNode(activity: ServiceActivity, node: number): string {
  const service = activity.getServiceName(node);
  const isFirst = [...activity.services.keys()].every(
    (other) => other >= node || activity.getServiceName(other) !== service,
  );
  return isFirst ? service : activity.simulation.nameOf(node);
}

function listFiles(activity: ServiceActivity, databases: RunDatabases): SharedFile[] {
  const hosts = activity.simulation.hosts.filter(({ id }) => activity.services.has(id));
  const env = hosts.find((host) => !host.isDown)?.env;
  if (env == null) return [];
  const byInode = new Map<object, SharedFile>();
  for (const { id } of hosts) {
    const files = getMachines(env).files.machineOf(id);
    for (const { node, path, name } of databases.files.values()) {
      const isOwn = activity.getServiceName(node) === activity.getServiceName(id);
      const inode = isOwn ? findInode(files, path) : undefined;
      if (inode === undefined) continue;
      const place = `${nameNode(activity, id)}:${name}`;
      getOrCreate(byInode, inode, () => ({ place, views: [] })).views.push({ files, path });
    }
  }
  return [...byInode.values()];
}

function findInode({ system }: MachineFiles, path: string): object | undefined {
  try {
    return system.find(system.options.project.paths?.toDisk(path) ?? path).inode;
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

function visitFile(
  { place, views }: SharedFile,
  open: OpenFile,
  idle: readonly SqliteConnection[],
  visit: Visit,
): void {
  const view = views.find(({ files }) => !files.host.isDown);
  if (view === undefined) return;
  const { files, path } = view;
  const connection = attempt(() => open(files, path));
  const isVisited = connection !== null && visitTables(connection, place, visit);
  attempt(() => connection?.close());
  if (isVisited) return;
  // With `locking_mode = exclusive`, only the service's own connection has access.
  const own = idle.find(
    (one) => one.vfs.owner.id === files.host.id && one.findPath('main') === path,
  );
  if (own !== undefined) visitTables(own, place, visit);
}

/** Returns false if the database is locked or damaged. */
function visitTables(connection: SqliteConnection, place: string, visit: Visit): boolean {
  const columns = query(connection, LIST_COLUMNS);
  if (columns === null) return false;
  for (const name of new Set(columns.map(({ tableName }) => tableName as string))) {
    const keyFields = columns
      .filter(({ tableName, pk }) => tableName === name && pk !== 0n)
      .map((column) => column['name'] as string);
    const table = readTable(connection, name, keyFields);
    if (table !== null) visit(place + table.suffix, table);
  }
  return true;
}

function readTable(
  connection: SqliteConnection,
  name: string,
  keyFields: readonly string[],
): Table<boolean> | null {
  const table = `main.${quote(name)}`;
  const key = keyFields.map(quote).join() || '_rowid_';
  const source = `from ${table} order by ${key} limit`;
  const rows = query(connection, `select * ${source} ${MAX_ROWS}`);
  if (rows === null) return null;
  const write: Table<boolean>['write'] = (rowIndex, field, value) => {
    const update = `update ${table} set ${quote(field)} = ${value}
      where (${key}) = (select ${key} ${source} 1 offset ${rowIndex}) returning 1`;
    return query(connection, update)?.length === 1;
  };
  return { suffix: `.${name}`, keyFields, rows, write };
}

/** Returns null if the statement fails. It does not wait for locks. */
function query(connection: SqliteConnection, sql: string): Row[] | null {
  const run = (): Row[] => {
    const statement = connection.prepare(sql).statement!;
    try {
      const rows: Row[] = [];
      while (statement.step()) rows.push(statement.readObject((value) => value) as Row);
      return rows;
    } finally {
      statement.finalize();
    }
  };
  return attempt(() => connection.vfs.withoutWaiting(run));
}

function attempt<Result>(work: () => Result): Result | null {
  try {
    return work();
  } catch {
    return null;
  }
}
