import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

import { copyBytes } from '../../../../util/index.ts';
import { EPOCH_MS } from '../../../../sim/index.ts';
import { serveThread } from '../../../threads/index.ts';
import { CacheEntry } from '../../disk-cache.ts';
import { createSchemaAccessError } from '../../steps/host-access.ts';
import { CHECKPOINT_SQL } from '../sessions/recovery.ts';
import { rewriteSql, TIMEOUT_SETTINGS } from '../sessions/rewrite-sql.ts';
import { readEventFields } from '../sessions/session-functions.ts';
import { CONTEXT_FILE, PGLITE_FUNCTIONS } from './replaced-functions.ts';
import { PgliteSnapshot, type Emscripten } from './snapshot.ts';
import { SimulatedGlobals } from './simulated-globals.ts';

export type PgliteCall =
  /** `package` is the path of the PGlite module. */
  | {
      readonly call: 'start';
      readonly package: string;
      readonly version: string;
      readonly schema: string;
      readonly dateMs: number;
    }
  /** Restores the database to its state just after the schema was loaded, or to a saved one. */
  | {
      readonly call: 'reset';
      readonly seed: number;
      readonly nowUs: number;
      readonly slot: number | undefined;
    }
  | { readonly call: 'save'; readonly slot: number }
  | {
      readonly call: 'run';
      readonly bytes: Uint8Array;
      readonly nowUs: number;
      readonly context: string;
    };

export interface PgliteResponse {
  readonly bytes: Uint8Array;
  readonly tookUs: number;
}

interface Notice {
  readonly code?: string;
  readonly message?: string;
}

/** The subset of PGlite's API that is used here. */
interface Pglite {
  readonly waitReady: Promise<void>;
  readonly mod: Emscripten;
  exec(
    sql: string,
    options?: { readonly onNotice: (notice: Notice) => void },
  ): Promise<{ readonly rows: readonly Record<string, string>[] }[]>;
  execProtocolRawSync(message: Uint8Array): Uint8Array;
  dumpDataDir(compression: 'none'): Promise<Blob>;
  close(): Promise<void>;
}
type PgliteClass = { readonly defaultStartParams: readonly string[] } & (new (
  options: object,
) => Pglite);

const LIBRARIES = ['uuid-ossp', 'pgcrypto', 'citext', 'pg_trgm', 'hstore'];

const globals = new SimulatedGlobals(EPOCH_MS);
let database: Pglite | null = null;
/** The saved states by slot. The state after the schema has no slot. */
const snapshots = new Map<number | undefined, PgliteSnapshot>();
let latest: PgliteSnapshot | null = null;

async function start({
  package: file,
  version,
  schema,
  dateMs,
}: PgliteCall & { call: 'start' }): Promise<string> {
  const { PGlite } = (await import(pathToFileURL(file).href)) as { PGlite: PgliteClass };
  // Smaller buffers leave less memory to restore for each run.
  const startParams = [...PGlite.defaultStartParams, '-c', 'shared_buffers=4MB'];
  const entry = new CacheEntry<Uint8Array<ArrayBuffer>>('pglite', [version, startParams]);
  let archive = entry.read();
  if (archive === null) {
    archive = await initialise(PGlite, startParams);
    entry.write(archive);
  }
  // An initialisation has used the clock and the generator, which must not affect the schema.
  globals.seed(1);
  globals.startBatch(dateMs * 1_000);
  const extensions = loadExtensions(file);
  // Always load from the archive, because a freshly initialised database has a different state.
  const loadDataDir = new Blob([archive]);
  const settings = ['search_path="$user", public', ...TIMEOUT_SETTINGS.map((name) => `${name}=`)];
  startParams.push(...settings.flatMap((setting) => ['-c', setting]));
  database = new PGlite({ startParams, loadDataDir, extensions });
  await database.waitReady;
  // Emscripten tracks loaded libraries outside its memory, so they must be loaded before the
  // snapshot is taken.
  await database.exec('do $$ begin perform 1; end $$');
  for (const name of LIBRARIES) await database.exec(`load '${name}'`);
  globals.startBatch(dateMs * 1_000);
  database.mod.FS.writeFile(CONTEXT_FILE, '{"pid":0,"backends":[],"locks":[]}');
  await database.exec(PGLITE_FUNCTIONS);
  if (schema !== '') await loadSchema(schema);
  await database.exec(CHECKPOINT_SQL);
  const [shown] = await database.exec('show server_version');
  save(undefined);
  return shown!.rows[0]!['server_version']!;
}

async function loadSchema(schema: string): Promise<void> {
  const refused: string[] = [];
  const onNotice = ({ code = '', message = '' }: Notice): void => {
    const [action, ...words] = readEventFields(code, message) ?? [];
    if (action === 'refuse') refused.push(words.join(' '));
  };
  await database!.exec(rewriteSql(schema, 'pglite'), { onNotice }).catch((error: unknown) => {
    if (refused.length === 0) throw new Error(`postgres({ schema }): ${(error as Error).message}`);
  });
  if (refused.length > 0) throw createSchemaAccessError(refused[0]!);
}

/** Loads the extensions that ORMs and schemas use most. Each one adds to the startup time. */
function loadExtensions(file: string): Record<string, unknown> {
  const contrib = createRequire(file);
  return Object.fromEntries(
    LIBRARIES.map((library) => {
      const name = library.replaceAll('-', '_');
      const loaded = contrib(`./contrib/${name}.cjs`) as Record<string, unknown>;
      return [name, loaded[name]];
    }),
  );
}

async function initialise(
  PGlite: PgliteClass,
  startParams: string[],
): Promise<Uint8Array<ArrayBuffer>> {
  const fresh = new PGlite({ startParams });
  await fresh.waitReady;
  const bytes = new Uint8Array(await (await fresh.dumpDataDir('none')).arrayBuffer());
  await fresh.close();
  return bytes;
}

function save(slot: number | undefined): void {
  latest = new PgliteSnapshot(database!.mod);
  snapshots.set(slot, latest);
}

function reset({ seed, nowUs, slot }: PgliteCall & { call: 'reset' }): void {
  const snapshot = snapshots.get(slot)!;
  snapshot.restore(snapshot === latest);
  latest = snapshot;
  globals.seed(seed);
  globals.startBatch(nowUs);
  snapshot.drainRandomBuffer(() => globals.fills);
}

function run({ bytes, nowUs, context }: PgliteCall & { call: 'run' }): PgliteResponse {
  globals.startBatch(nowUs);
  database!.mod.FS.writeFile(CONTEXT_FILE, context);
  const response = database!.execProtocolRawSync(bytes);
  return { bytes: copyBytes(response), tookUs: globals.spentUs };
}

serveThread((request: PgliteCall) => {
  switch (request.call) {
    case 'start':
      return start(request);
    case 'reset':
      reset(request);
      return undefined;
    case 'save':
      save(request.slot);
      return undefined;
    case 'run':
      return run(request);
  }
});
