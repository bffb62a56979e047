import { type ChildProcess, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Connection, RowDataPacket } from 'mysql2/promise';

import { mysql } from '../clients.ts';
import { copyFolder } from './copy-folder.ts';
import { freePorts } from './free-ports.ts';
import { RealCopies } from './real-copies.ts';
import { PLACES, type Place, REPLICAS, type Story, type Told } from './story.ts';
import { until } from './until.ts';

const HOST = '127.0.0.1';
const WRITE = 'REPLACE INTO store.store VALUES (?, ?)';

/** Maps each `system` of `protocol: replication` to MariaDB's `rpl_semi_sync_master_wait_point`. */
const WAIT_POINTS: Readonly<Record<string, string>> = {
  'mysql-semi-sync': 'AFTER_SYNC',
  'mysql-semi-sync-after-commit': 'AFTER_COMMIT',
};

export function hasMariaDb(): boolean {
  return spawnSync('mariadbd', ['--version']).status === 0;
}

interface Server {
  readonly port: number;
  readonly args: readonly string[];
  process: ChildProcess;
  client: Connection;
}

/**
 * A MariaDB primary with two semi-synchronous replicas, one of which must acknowledge each commit.
 */
export class RealMariaDbCopies extends RealCopies {
  readonly #settings: readonly string[];
  readonly #template: string;
  readonly #servers = new Map<Place, Server>();

  /** `template` is a data directory that {@link makeDataFolder} created. */
  constructor({ system, config = {} }: Story, template: string) {
    super('MariaDB');
    this.#template = template;
    const timeoutMs = Number.parseInt(config['acknowledgeWithin'] as string, 10);
    this.#settings = [
      '--rpl-semi-sync-master-enabled=1',
      `--rpl-semi-sync-master-timeout=${timeoutMs}`,
      `--rpl-semi-sync-master-wait-point=${WAIT_POINTS[system]!}`,
    ];
  }

  async start(): Promise<void> {
    const ports = await freePorts(PLACES.length);
    await Promise.all(
      PLACES.map(async (place, at) => {
        const data = join(this.folder, place);
        copyFolder(this.#template, data);
        const port = ports[at]!;
        const role = place === 'a' ? this.#settings : ['--rpl-semi-sync-slave-enabled=1'];
        const args = [
          '--no-defaults',
          `--datadir=${data}`,
          `--port=${port}`,
          `--socket=${join(this.folder, `${place}.socket`)}`,
          `--bind-address=${HOST}`,
          `--server-id=${at + 1}`,
          '--log-bin=binlog',
          '--innodb-buffer-pool-size=8M',
          '--innodb-log-file-size=4M',
          // These tests only kill processes, so written data survives without fsync.
          '--innodb-flush-log-at-trx-commit=2',
          ...(process.getuid?.() === 0 ? ['--user=root'] : []),
          ...role,
        ];
        const server = this.run('mariadbd', args);
        this.#servers.set(place, { port, args, process: server, client: await connected(port) });
      }),
    );
    const follow = `CHANGE MASTER TO master_host='${HOST}', master_port=${ports[0]}, master_user='root', master_use_gtid=slave_pos, master_connect_retry=1`;
    for (const place of REPLICAS) {
      await this.#ask(place, follow);
      await this.#ask(place, 'START SLAVE');
    }
    await this.#areAnswering(REPLICAS.length);
    await this.#ask('a', 'CREATE DATABASE store');
    await this.#ask('a', 'CREATE TABLE store.store (k VARCHAR(9) PRIMARY KEY, v TEXT)');
  }

  async #ask(at: Place, question: string): Promise<readonly RowDataPacket[]> {
    const [rows] = await this.#servers.get(at)!.client.query<RowDataPacket[]>(question);
    return rows;
  }

  /** Waits until `count` semi-synchronous replicas are connected. */
  async #areAnswering(count: number): Promise<void> {
    await until(`${count} replicas follow`, async () => {
      const [row] = await this.#ask('a', "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'");
      return Number(row!['Value']) === count;
    });
  }

  async put(at: Place, key: string, value: string): Promise<Told> {
    const client = await connected(this.#servers.get(at)!.port);
    const answer = client.query(WRITE, [key, value]).finally(() => {
      client.destroy();
    });
    return this.outcomeOf(answer, () => this.#waitsInVain(at));
  }

  /**
   * Whether a commit is waiting for an acknowledgement with no replica connected and a long
   * timeout.
   */
  async #waitsInVain(at: Place): Promise<boolean> {
    const [clients] = await this.#ask(at, "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'");
    const [timeout] = await this.#ask(at, 'SELECT @@rpl_semi_sync_master_timeout AS ms');
    if (Number(clients!['Value']) > 0 || Number(timeout!['ms']) < 60_000) return false;
    const rows = await this.#ask(at, 'SHOW PROCESSLIST');
    return rows.some((row) => String(row['State']).startsWith('Waiting for semi-sync ACK'));
  }

  async read(at: Place): Promise<string> {
    const [row] = await this.#ask(at, "SELECT v FROM store.store WHERE k = 'x'");
    return (row?.['v'] as string | undefined) ?? 'none';
  }

  async holdUp(copy: Place): Promise<void> {
    await this.#ask(copy, 'STOP SLAVE IO_THREAD');
    await this.#areAnswering(copy === 'b' ? 1 : 0);
  }

  async letGo(copy: Place): Promise<void> {
    await this.#ask(copy, 'START SLAVE IO_THREAD');
  }

  async kill(at: Place): Promise<void> {
    await this.stop(this.#servers.get(at)!.process);
  }

  async restart(at: Place): Promise<void> {
    const server = this.#servers.get(at)!;
    server.process = this.run('mariadbd', server.args);
    server.client = await connected(server.port);
  }

  protected override disconnect(): void {
    for (const { client } of this.#servers.values()) client.destroy();
  }
}

/** Creates an empty data directory. */
export function makeDataFolder(folder: string): void {
  const made = spawnSync(
    'mariadb-install-db',
    [
      '--no-defaults',
      `--datadir=${folder}`,
      '--auth-root-authentication-method=normal',
      '--skip-test-db',
      '--innodb-log-file-size=4M',
      ...(process.getuid?.() === 0 ? ['--user=root'] : []),
    ],
    { encoding: 'utf8' },
  );
  if (made.status !== 0) throw new Error(`mariadb-install-db failed: ${made.stderr}`);
}

async function connected(port: number): Promise<Connection> {
  return until(`a server listens on ${port}`, async () => {
    const client = await mysql().createConnection({ host: HOST, port, user: 'root' });
    // The tests kill servers, so connection errors are expected.
    client.on('error', () => undefined);
    return client;
  });
}
