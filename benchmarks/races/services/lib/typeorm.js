import { DataSource, EntitySchema } from 'typeorm';

import { DATABASE_URL, DRIVER_OPTIONS } from './postgres.js';
import { logError } from './process.js';

/** Connects with one entity for each table. A table is `{ column: type }`, plus a serial `id`. */
export async function connectTypeorm(tables) {
  const entities = Object.entries(tables).map(([name, types]) => {
    const columns = { id: { type: 'int', primary: true, generated: true } };
    for (const [column, type] of Object.entries(types)) columns[column] = { type, nullable: true };
    return new EntitySchema({ name, columns });
  });
  const source = new DataSource({
    type: 'postgres',
    url: DATABASE_URL,
    entities,
    poolSize: 5,
    poolErrorHandler: logError,
    extra: { ...DRIVER_OPTIONS, onConnect: (client) => client.on('error', logError) },
  });
  return (await source.initialize()).manager;
}
