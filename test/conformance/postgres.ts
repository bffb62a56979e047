import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Client } from 'pg';

import { pg } from './clients.ts';
import { postgresUser, type User } from './postgres-user.ts';
import { BALANCE, type NamedCall, ROWS, type WorkCall, type XaCall } from './xa/xa-sequences.ts';

const BINARIES = process.env['POSTGRES_BIN'] ?? '/usr/lib/postgresql/15/bin';

/** Maps PostgreSQL's SQLSTATEs to XA error names. */
const CODES: Readonly<Record<string, string>> = {
  '42704': 'NOTA',
  '42710': 'DUPID',
  '55P03': 'locked',
  '23514': 'RBINTEGRITY',
  '25P02': 'RBROLLBACK',
};

/**
 * A PostgreSQL cluster that the test starts on loopback, as an unprivileged user if this process is
 * root. A branch is the transaction of one connection until it is prepared.
 */
export class Postgres {
  readonly #folder: string;
  readonly #port: number;
  readonly #user: User | null;
  #server: ChildProcess | null = null;
  readonly #threads = new Map<string, Client>();
  #idle: Client[] = [];
  /**
   * The branches with an open transaction. PostgreSQL needs different statements before and after
   * PREPARE.
   */
  readonly #open = new Set<string>();

  constructor(folder: string, port: number) {
    this.#folder = folder;
    this.#port = port;
    this.#user = postgresUser();
  }

  /**
   * Creates the cluster and starts it.
   * @throws Error with installation instructions if the binaries are missing.
   */
  async create(): Promise<void> {
    mkdirSync(this.#folder, { recursive: true });
    chmodSync(this.#folder, 0o755);
    if (this.#user !== null) chownSync(this.#folder, this.#user.uid, this.#user.gid);
    const made = spawnSync(
      join(BINARIES, 'initdb'),
      ['-D', join(this.#folder, 'data'), '-A', 'trust', '-U', 'postgres', '--no-sync'],
      { ...this.#user, stdio: 'ignore', cwd: this.#folder },
    );
    if (made.error !== undefined || made.status !== 0)
      throw new Error(
        `initdb does not run in ${BINARIES}. Install it (Debian: apt-get install postgresql-15), or name the folder in POSTGRES_BIN.`,
      );
    await this.#start();
    const root = await this.#connect();
    await root.query('CREATE TABLE bank (name text PRIMARY KEY, amount int CHECK (amount >= 0))');
    await root.end();
  }

  async #start(): Promise<void> {
    const options = {
      listen_addresses: '127.0.0.1',
      port: String(this.#port),
      unix_socket_directories: this.#folder,
      max_prepared_transactions: '20',
      shared_buffers: '16MB',
      // Only the process is killed, so what it wrote survives.
      fsync: 'off',
    };
    const settings = Object.entries(options).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    this.#server = spawn(
      join(BINARIES, 'postgres'),
      ['-D', join(this.#folder, 'data'), ...settings],
      { ...this.#user, stdio: 'ignore', cwd: this.#folder },
    );
    for (let tries = 0; ; tries += 1) {
      try {
        await (await this.#connect()).end();
        return;
      } catch (error) {
        if (tries === 600) throw error;
        await pause(200);
      }
    }
  }

  async #connect(): Promise<Client> {
    const client = new (pg().Client)({
      host: '127.0.0.1',
      port: this.#port,
      user: 'postgres',
      database: 'postgres',
    });
    // The test kills the server, so connection errors are expected.
    client.on('error', () => undefined);
    await client.connect();
    return client;
  }

  /**
   * Rolls back all transactions and restores the rows. Connections are reused, because each costs a
   * process.
   */
  async reset(): Promise<void> {
    for (const client of this.#threads.values()) await client.query('ROLLBACK');
    this.#idle.push(...this.#threads.values());
    this.#threads.clear();
    this.#open.clear();
    const root = await this.#thread('');
    await root.query('DELETE FROM bank');
    for (const row of ROWS) await root.query('INSERT INTO bank VALUES ($1, $2)', [row, BALANCE]);
  }

  async #thread(name: string): Promise<Client> {
    const known = this.#threads.get(name);
    if (known !== undefined) return known;
    const client = this.#idle.pop() ?? (await this.#connect());
    this.#threads.set(name, client);
    return client;
  }

  async call(call: XaCall): Promise<string> {
    if (call.verb === 'restart') return this.#restart();
    const thread = await this.#thread('name' in call ? call.name : '');
    if (call.verb === 'recover') {
      const { rows } = await thread.query<{ gid: string }>(
        'SELECT gid FROM pg_prepared_xacts ORDER BY gid',
      );
      return rows.map(({ gid }) => gid).join(' ') || 'none';
    }
    if (call.verb === 'read') {
      const { rows } = await thread.query<{ amount: number }>(
        'SELECT amount FROM bank WHERE name = $1',
        [call.row],
      );
      return String(rows[0]!.amount);
    }
    try {
      return await this.#perform(thread, call);
    } catch (error) {
      // The error arrives before the rollback releases the locks, so wait for another round trip.
      await thread.query('SELECT 1').catch(() => undefined);
      const state = (error as { readonly code?: string }).code ?? 'none';
      return CODES[state] ?? `error ${state}`;
    }
  }

  async #perform(thread: Client, call: NamedCall | WorkCall): Promise<string> {
    const { name } = call;
    const open = this.#open.has(name);
    switch (call.verb) {
      case 'work':
        await thread.query('SELECT 1 FROM bank WHERE name = $1 FOR UPDATE NOWAIT', [call.row]);
        await thread.query('UPDATE bank SET amount = amount + $1 WHERE name = $2', [
          call.delta,
          call.row,
        ]);
        return 'OK';
      case 'start':
        await thread.query('BEGIN');
        this.#open.add(name);
        return 'OK';
      case 'again':
        return await this.#prepareAgain(name);
      case 'prepare': {
        this.#open.delete(name);
        // In a failed transaction, this returns the tag ROLLBACK instead of an error.
        const { command } = await thread.query(`PREPARE TRANSACTION '${name}'`);
        return command === 'PREPARE' ? 'OK' : 'RBROLLBACK';
      }
      case 'onePhase': {
        this.#open.delete(name);
        const { command } = await thread.query('COMMIT');
        return command === 'COMMIT' ? 'OK' : 'RBROLLBACK';
      }
      case 'rollback':
        this.#open.delete(name);
        await thread.query(open ? 'ROLLBACK' : `ROLLBACK PREPARED '${name}'`);
        return 'OK';
      case 'end':
      case 'commit':
        await thread.query(`COMMIT PREPARED '${name}'`);
        return 'OK';
    }
  }

  /** Tries to prepare a second transaction under the same name. */
  async #prepareAgain(name: string): Promise<string> {
    const other = await this.#thread(`${name} again`);
    await other.query('BEGIN');
    try {
      await other.query(`PREPARE TRANSACTION '${name}'`);
      // The name was free, so release it again.
      await other.query(`ROLLBACK PREPARED '${name}'`);
      return 'OK';
    } finally {
      await other.query('ROLLBACK');
    }
  }

  async #restart(): Promise<string> {
    const server = this.#server!;
    const gone = new Promise((resolve) => server.once('exit', resolve));
    // An immediate shutdown: no checkpoint, recovery from the write-ahead log.
    server.kill('SIGQUIT');
    await gone;
    this.#idle = [];
    this.#threads.clear();
    this.#open.clear();
    await this.#start();
    return 'up';
  }

  async stop(): Promise<void> {
    for (const client of [...this.#threads.values(), ...this.#idle])
      await client.end().catch(() => undefined);
    if (this.#server?.kill('SIGQUIT')) await once(this.#server, 'exit');
  }
}
