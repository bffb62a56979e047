import { type ChildProcess, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  chownSync,
  cpSync,
  existsSync,
  globSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Client } from 'pg';

import { pg } from '../clients.ts';
import { postgresUser } from '../postgres-user.ts';
import { findFreePorts } from '../free-ports.ts';
import { RealCluster } from './real-cluster.ts';
import {
  SERVERS,
  type ServerName,
  REPLICAS,
  type ReplicationCase,
  type WriteResult,
} from './replication-case.ts';
import { until } from './until.ts';

const BINARIES = process.env['POSTGRES_BIN'] ?? '/usr/lib/postgresql/15/bin';
const HOST = '127.0.0.1';
const TABLE = 'CREATE TABLE store (key text PRIMARY KEY, value text)';
const WRITE =
  'INSERT INTO store VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value';

/** Maps each `system` of `protocol: replication` to PostgreSQL's `synchronous_commit`. */
const LEVELS: Readonly<Record<string, string>> = {
  'postgres-off': 'off',
  'postgres-async': 'local',
  'postgres-remote-write': 'remote_write',
  'postgres-on': 'on',
  'postgres-remote-apply': 'remote_apply',
};

export function hasPostgres(): boolean {
  return existsSync(join(BINARIES, 'initdb'));
}

interface Server {
  readonly port: number;
  readonly data: string;
  process: ChildProcess;
  /** The connection for queries. Each write uses a separate one, because it may block. */
  client: Client;
}

/** A PostgreSQL primary with two standbys. A synchronous commit waits for either one. */
export class RealPostgresCluster extends RealCluster {
  readonly #user = postgresUser();
  readonly #level: string;
  readonly #template: string;
  readonly #applyDelay: string;
  readonly #servers = new Map<ServerName, Server>();

  /** `template` is the directory of a stopped cluster that {@link makeTemplate} created. */
  constructor({ system, config = {} }: ReplicationCase, template: string) {
    super('PostgreSQL');
    this.#template = template;
    this.#level = LEVELS[system]!;
    this.#applyDelay = (config['applyDelay'] as string | undefined) ?? '0';
  }

  async start(): Promise<void> {
    const ports = await findFreePorts(SERVERS.length);
    for (const [at, place] of SERVERS.entries()) {
      const data = join(this.folder, place);
      cpSync(this.#template, data, { recursive: true });
      const { uid, gid } = statSync(this.#template);
      for (const name of ['.', ...globSync('**', { cwd: data })])
        chownSync(join(data, name), uid, gid);
      const lines = [
        `port = ${ports[at]}`,
        `listen_addresses = '${HOST}'`,
        "unix_socket_directories = ''",
        "synchronous_standby_names = 'ANY 1 (b, c)'",
        `recovery_min_apply_delay = '${this.#applyDelay}'`,
        "wal_retrieve_retry_interval = '50ms'",
        // Commits only resume after a standby's next status report, so send those often.
        "wal_receiver_status_interval = '1s'",
        'restart_after_crash = off',
        'autovacuum = off',
        // These tests only kill processes, so written data survives without fsync.
        'fsync = off',
        "shared_buffers = '4MB'",
      ];
      if (place !== 'a') {
        lines.push(this.#follows(place, ports[0]!));
        writeFileSync(join(data, 'standby.signal'), '');
      }
      appendFileSync(join(data, 'postgresql.conf'), `${lines.join('\n')}\n`);
    }
    if (this.#user !== null) changeOwner(this.folder, this.#user);
    await Promise.all(
      SERVERS.map(async (place, at) => {
        const data = join(this.folder, place);
        const port = ports[at]!;
        const process = this.#run(data);
        this.#servers.set(place, { port, data, process, client: await connect(port) });
      }),
    );
    for (const place of REPLICAS) await this.#waitForStreaming(place, true);
  }

  #follows(place: ServerName, port: number): string {
    return `primary_conninfo = 'host=${HOST} port=${port} user=postgres application_name=${place}'`;
  }

  #run(data: string): ChildProcess {
    return this.run(join(BINARIES, 'postgres'), ['-D', data], { ...this.#user, cwd: data });
  }

  #server(at: ServerName): Server {
    return this.#servers.get(at)!;
  }

  async #query(at: ServerName, sql: string): Promise<unknown> {
    const { rows } = await this.#server(at).client.query<unknown[]>({
      text: sql,
      rowMode: 'array',
    });
    return rows[0]?.[0];
  }

  async #waitForStreaming(place: ServerName, isStreaming: boolean): Promise<void> {
    const sql = `SELECT count(*)::int FROM pg_stat_replication WHERE application_name = '${place}' AND state = 'streaming'`;
    await until(
      `${place} ${isStreaming ? 'follows' : 'is gone'}`,
      async () => (await this.#query('a', sql)) === (isStreaming ? 1 : 0),
    );
  }

  async put(at: ServerName, key: string, value: string): Promise<WriteResult> {
    const client = await connect(this.#server(at).port);
    await client.query(`SET synchronous_commit = ${this.#level}`);
    const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
    const response = client.query(WRITE, [key, value]).finally(() => {
      void client.end();
    });
    return this.outcomeOf(response, () => this.#isBlocked(at, rows[0]!.pid));
  }

  /** Whether a commit is waiting for standbys that cannot make progress. */
  async #isBlocked(at: ServerName, pid: number): Promise<boolean> {
    const event = `SELECT wait_event FROM pg_stat_activity WHERE pid = ${pid}`;
    if ((await this.#query(at, event)) !== 'SyncRep') return false;
    if ((await this.#query(at, 'SELECT count(*)::int FROM pg_stat_replication')) === 0) return true;
    if (this.#level !== 'remote_apply') return false;
    const applies = "SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup'";
    const events = await Promise.all(REPLICAS.map((replica) => this.#query(replica, applies)));
    return events.every((one) => one === 'RecoveryApplyDelay');
  }

  async read(at: ServerName): Promise<string> {
    const value = await this.#query(at, "SELECT value FROM store WHERE key = 'x'");
    return (value as string | undefined) ?? 'none';
  }

  async blockReplication(replica: ServerName): Promise<void> {
    await this.#query(replica, "ALTER SYSTEM SET primary_conninfo = ''");
    await this.#query(replica, 'SELECT pg_reload_conf()');
    await this.#waitForStreaming(replica, false);
  }

  async unblockReplication(replica: ServerName): Promise<void> {
    await this.#query(replica, 'ALTER SYSTEM RESET primary_conninfo');
    await this.#query(replica, 'SELECT pg_reload_conf()');
  }

  /** Stops the walwriter, which could otherwise flush asynchronous commits at any time. */
  override async stopFlushing(at: ServerName): Promise<void> {
    process.kill(await this.#walWriter(at), 'SIGSTOP');
  }

  async #walWriter(at: ServerName): Promise<number> {
    const sql = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'";
    return until('there is a walwriter', async () => (await this.#query(at, sql)) as number);
  }

  /**
   * Kills one backend process. PostgreSQL then terminates all the others without writing anything
   * more.
   */
  async kill(at: ServerName): Promise<void> {
    const server = this.#server(at);
    const gone = once(server.process, 'exit');
    process.kill(await this.#walWriter(at), 'SIGKILL');
    await gone;
  }

  async restart(at: ServerName): Promise<void> {
    const server = this.#server(at);
    server.process = this.#run(server.data);
    server.client = await connect(server.port);
  }

  /**
   * PostgreSQL has no automatic failover, so promote the standby that has received the most WAL.
   */
  override async waitForFailover(): Promise<ServerName> {
    const [b, c] = await Promise.all(
      REPLICAS.map((replica) => this.#query(replica, "SELECT pg_last_wal_receive_lsn() - '0/0'")),
    );
    const next = Number(c) > Number(b) ? 'c' : 'b';
    await this.#query(next, 'SELECT pg_promote()');
    return next;
  }

  protected override disconnect(): void {
    for (const { client } of this.#servers.values()) void client.end().catch(() => undefined);
  }

  override end(): Promise<void> {
    return super.end('SIGQUIT');
  }
}

/** Creates a stopped cluster that contains the test table. */
export function makeTemplate(folder: string): void {
  const user = postgresUser();
  if (user !== null) changeOwner(folder, user);
  const data = join(folder, 'template');
  const options = { ...user, cwd: folder, encoding: 'utf8' } as const;
  const settings = ['-A', 'trust', '-U', 'postgres', '--no-sync', '--wal-segsize=1'];
  const made = spawnSync(join(BINARIES, 'initdb'), ['-D', data, ...settings], options);
  if (made.status !== 0) throw new Error(`initdb failed: ${made.stderr}`);
  const single = ['--single', '-D', data, 'postgres'];
  const filled = spawnSync(join(BINARIES, 'postgres'), single, { ...options, input: `${TABLE}\n` });
  if (filled.status !== 0) throw new Error(`postgres --single failed: ${filled.stderr}`);
}

function changeOwner(
  folder: string,
  { uid, gid }: { readonly uid: number; readonly gid: number },
): void {
  spawnSync('chown', ['-R', `${uid}:${gid}`, folder]);
}

async function connect(port: number): Promise<Client> {
  return until(`a server listens on ${port}`, async () => {
    const client = new (pg().Client)({ host: HOST, port, user: 'postgres', database: 'postgres' });
    // The tests kill servers, so connection errors are expected.
    client.on('error', () => undefined);
    await client.connect();
    return client;
  });
}
