// Overview: Reads and changes what the databases of a run contain, so that an experiment can compare
// outcomes. Call these functions between events, while the clients' nodes are up and their processes
// have ended. They let about 50 simulated ms pass, or 3 seconds if a server does not respond.

import { RunDatabases, type CommitListener } from '../../runtime/index.ts';
import type { World } from '../../../scenario/run/world.ts';

import type { Row, StoredData } from './table.ts';
import { OnDemand, rejectRuntime, runtime } from '../../lifecycle/service-runtime.ts';

export type { Row, StoredData } from './table.ts';

export const stores: OnDemand<typeof import('./stores.ts')> = new OnDemand(() =>
  import('./stores.ts').catch(rejectRuntime),
);

/** Leaves out whatever is locked or on a node that is down. */
export function readStoredData({ simulation }: World): StoredData {
  return stores.loaded.readData(simulation, runtime.loaded.openSqliteFile);
}

/** Sets a numeric field of a row that {@link readStoredData} returned. Returns false if it cannot. */
export function writeStoredNumber(
  { simulation }: World,
  place: string,
  row: Row,
  field: string,
  value: number,
): boolean {
  return stores.loaded.writeNumber(simulation, runtime.loaded.openSqliteFile, {
    place,
    row,
    field,
    value,
  });
}

/** Skips some values of each sequence of PostgreSQL and MySQL, as aborted transactions do. */
export function advanceSequences({ simulation }: World): void {
  stores.loaded.advanceSequences(simulation);
}

/**
 * Calls `listener` just after each commit to a SQLite file, before the driver returns. It may kill
 * the node's process. Returns a function that removes it.
 */
export function watchSqliteCommits({ simulation }: World, listener: CommitListener): () => void {
  const { commitListeners } = RunDatabases.of(simulation);
  commitListeners.add(listener);
  return () => commitListeners.delete(listener);
}
