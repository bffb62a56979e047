// @standard MongoDB's reserved databases and collections

import { queryMongodb, type ServerSocket } from '../../queries/index.ts';
import { MAX_ROWS, type Row, type Table } from './table.ts';

const SYSTEM_DATABASES = ['admin', 'config', 'local'];

export async function* readMongodb(socket: ServerSocket): AsyncIterable<Table> {
  const collections = await listCollections(socket);
  for (const [database, name] of collections) {
    const find = { find: name, sort: { _id: 1 }, limit: MAX_ROWS, batchSize: MAX_ROWS };
    const rows = await queryMongodb(socket, database, find);
    const isAmbiguous = collections.filter(([, other]) => other === name).length > 1;
    yield {
      suffix: isAmbiguous ? `.${database}.${name}` : `.${name}`,
      keyFields: ['_id'],
      rows,
      write: async (rowIndex, field, value) => {
        const updates = [createUpdate(rows[rowIndex]!, field, value)];
        // Without the timeout, the update could happen after the caller has given up on it.
        const [reply] = await queryMongodb(socket, database, {
          update: name,
          updates,
          maxTimeMS: 1_000,
        });
        return reply!['n'] === 1;
      },
    };
  }
}

async function listCollections(socket: ServerSocket): Promise<(readonly [string, string])[]> {
  const [reply] = await queryMongodb(socket, 'admin', { listDatabases: 1 });
  const found: (readonly [string, string])[] = [];
  for (const database of listNames(reply!['databases'] as Row[])) {
    if (SYSTEM_DATABASES.includes(database)) continue;
    const collections = await queryMongodb(socket, database, { listCollections: 1 });
    for (const name of listNames(collections.filter(({ type }) => type !== 'view')))
      if (!name.startsWith('system.')) found.push([database, name]);
  }
  return found;
}

function listNames(rows: readonly Row[]): string[] {
  return rows.map(({ name }) => name as string).sort((a, b) => (a < b ? -1 : 1));
}

function createUpdate(row: Row, field: string, value: number): object {
  const { _id: id, [field]: current } = row;
  const mayBeObjectId = typeof id === 'string' && /^[\da-f]{24}$/.test(id);
  // An increment keeps the BSON type, but is exact only for integers.
  const isExact = Number.isInteger(current) && Number.isInteger(value);
  return {
    q: { _id: mayBeObjectId ? { $in: [id, { $oid: id }] } : id },
    u: isExact ? { $inc: { [field]: value - (current as number) } } : { $set: { [field]: value } },
  };
}
