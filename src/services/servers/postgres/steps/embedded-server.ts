import { execFileSync } from 'node:child_process';
import {
  chownSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Interface } from 'node:readline';

import { createDataDirectory } from '../../steps/cached-directory.ts';
import { createSchemaAccessError } from '../../steps/host-access.ts';
import { restoreDirectory } from '../../steps/restore-directory.ts';
import { SupervisedProgram } from '../../steps/supervised-program.ts';
import { createTemporaryFolder } from '../../steps/temporary-folder.ts';
import { getMessageType, message, readField } from '../../../wire/index.ts';
import { readRefusal } from '../sessions/host-access.ts';
import { CHECKPOINT_SQL, getRestartSql } from '../sessions/recovery.ts';
import { rewriteSql, TIMEOUT_SETTINGS } from '../sessions/rewrite-sql.ts';
import { serveRewrite } from './dynamic-sql.ts';
import { RealSession } from './real-session.ts';
import { HOST_FUNCTIONS, SCHEMA_DATE } from './simulated-functions.ts';

/** These settings disable background activity, and leave timeouts and deadlocks to the simulation. */
const SETTINGS = {
  listen_addresses: '',
  fsync: 'off',
  full_page_writes: 'off',
  autovacuum: 'off',
  // A checkpoint changes how many values of a sequence a crash skips.
  checkpoint_timeout: '1d',
  max_wal_size: '1TB',
  max_logical_replication_workers: '0',
  jit: 'off',
  max_parallel_workers_per_gather: '0',
  shared_buffers: '16MB',
  max_connections: '200',
  max_prepared_transactions: '200',
  TimeZone: 'UTC',
  log_timezone: 'UTC',
  deadlock_timeout: '24d',
  ...Object.fromEntries(TIMEOUT_SETTINGS.map((name) => [name, ''])),
  log_line_prefix: '%p ',
  lc_messages: 'C',
};
const INITDB_OPTIONS = [
  '--username=postgres',
  '--auth=trust',
  '--encoding=UTF8',
  '--locale=C',
  '--no-sync',
  '--wal-segsize=1',
];
/** A standby continues with "read-only connections". */
const READY = 'database system is ready to accept';

export interface RunningServer {
  /** The directory of the Unix socket. */
  readonly folder: string;
  /** The directory from which the replaced time functions read the simulated time. */
  readonly clocks: string;
  /** The server's log lines. */
  readonly lines: Interface;
}

interface EmbeddedOptions {
  /** The directory in which the server creates its own. */
  readonly parent?: string;
  readonly settings?: Readonly<Record<string, string>>;
}

/** A private PostgreSQL server that listens only on a Unix socket. */
export class EmbeddedServer {
  readonly #programs: string;
  readonly folder: string;
  /** The data directory of the running server. */
  readonly data: string;
  readonly #settings: Readonly<Record<string, string>>;
  /** PostgreSQL refuses to run as root. */
  readonly #user: { readonly uid?: number; readonly gid?: number };
  readonly #program = new SupervisedProgram();
  /** The directory that the running server's data was copied from. */
  #source: string | null = null;
  #sourceChangedMs = 0;

  constructor(programs: string, { parent, settings = {} }: EmbeddedOptions = {}) {
    this.#programs = programs;
    this.folder =
      parent === undefined
        ? createTemporaryFolder('splitbrain-postgres-')
        : mkdtempSync(join(parent, 'r'));
    this.data = join(this.folder, 'data');
    this.#settings = settings;
    this.#user = process.getuid?.() === 0 ? findUnprivilegedUser() : {};
    this.#chown(this.folder);
  }

  /** Creates the database that every run starts from, and returns the server's version. */
  async prepare(schema: string, dateMs: number): Promise<string> {
    const data = join(this.folder, 'first');
    this.#initialize(data);
    await this.#start(data);
    const session = await RealSession.open(this.folder);
    await session.query(HOST_FUNCTIONS.replaceAll(SCHEMA_DATE, new Date(dateMs).toISOString()));
    await session.query('select setseed(-0.5)');
    if (schema !== '') await loadSchema(session, schema);
    const version = await session.value('show server_version');
    await session.query(CHECKPOINT_SQL);
    await session.query('checkpoint');
    await this.#program.stop('INT');
    return version!.split(' ')[0]!;
  }

  #initialize(data: string): void {
    const programs = ['initdb', 'postgres'].map((name) => join(this.#programs, name));
    const run = (...args: string[]): string =>
      execFileSync(programs[0]!, args, {
        ...this.#user,
        cwd: this.folder,
        stdio: ['ignore', 'pipe', 'pipe'],
        encoding: 'utf8',
      });
    // The binary may be a script that selects a version.
    const settings = [run('--version'), INITDB_OPTIONS];
    createDataDirectory(data, { kind: 'postgres', programs, settings, owner: this.#user }, () =>
      run('-D', data, ...INITDB_OPTIONS),
    );
  }

  /** Restarts from a copy of the prepared data, including its sequences. */
  async restart(slot?: number): Promise<RunningServer> {
    await this.#restore(this.getSource(slot));
    return this.#start(this.data);
  }

  /** Restarts as a hot standby, from a copy of another server's {@link getSource}. */
  async restartAsStandby(source: string): Promise<RunningServer> {
    // That server may have saved other data under the same name.
    if (statSync(source).ctimeMs !== this.#sourceChangedMs) this.#source = null;
    this.#sourceChangedMs = statSync(source).ctimeMs;
    await this.#restore(source);
    writeFileSync(join(this.data, 'standby.signal'), '');
    this.#chown(join(this.data, 'standby.signal'));
    return this.#start(this.data);
  }

  /** Returns the directory of the prepared data, or of a saved state. */
  getSource(slot?: number): string {
    return join(this.folder, slot === undefined ? 'first' : `saved-${slot}`);
  }

  async #restore(source: string): Promise<void> {
    await this.#program.stop('QUIT');
    if (source !== this.#source) rmSync(this.data, { recursive: true, force: true });
    this.#source = source;
    restoreDirectory(source, this.data, this.#user);
  }

  /** Changes the data as a restart would. */
  async simulateRestart(isClean: boolean): Promise<void> {
    const session = await RealSession.open(this.folder);
    await session.query(getRestartSql(isClean));
    session.close();
  }

  /** Shuts down cleanly and keeps the data for {@link restart}. */
  async save(slot: number): Promise<void> {
    await this.simulateRestart(true);
    await this.#program.stop('INT');
    const saved = join(this.folder, `saved-${slot}`);
    rmSync(saved, { recursive: true, force: true });
    renameSync(join(this.folder, 'data'), saved);
  }

  #chown(folder: string): void {
    const { uid, gid } = this.#user;
    if (uid !== undefined && gid !== undefined) chownSync(folder, uid, gid);
  }

  async #start(data: string): Promise<RunningServer> {
    const settings = Object.entries({
      ...SETTINGS,
      ...this.#settings,
      unix_socket_directories: this.folder,
    });
    const lines = await this.#program.start({
      name: 'PostgreSQL',
      folder: this.folder,
      command: [
        join(this.#programs, 'postgres'),
        '-D',
        data,
        ...settings.flatMap(([name, value]) => ['-c', `${name}=${value}`]),
      ],
      ready: READY,
      user: this.#user,
    });
    const clocks = join(data, 'clocks');
    mkdirSync(clocks, { recursive: true });
    this.#chown(clocks);
    lines.on('line', (line) => {
      serveRewrite(line, clocks);
    });
    return { folder: this.folder, clocks, lines };
  }
}

async function loadSchema(session: RealSession, schema: string): Promise<void> {
  const responses = await session.request(message('Q', rewriteSql(schema, 'server')));
  const refused = responses.map(readRefusal).find((feature) => feature !== null);
  if (refused !== undefined) throw createSchemaAccessError(refused);
  const error = responses.find((one) => getMessageType(one) === 'E');
  if (error !== undefined) throw new Error(`postgres({ schema }): ${readField(error, 'M')}`);
}

/** Returns Debian's `postgres` user, or else the unprivileged ID 65534. */
function findUnprivilegedUser(): { readonly uid: number; readonly gid: number } {
  const line = readFileSync('/etc/passwd', 'utf8')
    .split('\n')
    .find((entry) => entry.startsWith('postgres:'));
  const [, , uid = '65534', gid = '65534'] = line?.split(':') ?? [];
  return { uid: Number(uid), gid: Number(gid) };
}
