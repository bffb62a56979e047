import { type ChildProcess, spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Connection, RowDataPacket } from 'mysql2/promise';

import { mysql } from '../clients.ts';
import { listFolderOptions } from '../mariadb.ts';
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
export class RealMariaDbCluster extends RealCluster {
  readonly #settings: readonly string[];
  readonly #template: string;
  readonly #servers = new Map<ServerName, Server>();

  /** `template` is a data directory that `makeDataFolder` created. */
  constructor({ system, config = {} }: ReplicationCase, template: string) {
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
    const ports = await findFreePorts(SERVERS.length);
    await Promise.all(
      SERVERS.map(async (place, at) => {
        const data = join(this.folder, place);
        cpSync(this.#template, data, { recursive: true });
        const port = ports[at]!;
        const role = place === 'a' ? this.#settings : ['--rpl-semi-sync-slave-enabled=1'];
        const args = [
          ...listFolderOptions(data),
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
        this.#servers.set(place, { port, args, process: server, client: await connect(port) });
      }),
    );
    const follow = `CHANGE MASTER TO master_host='${HOST}', master_port=${ports[0]}, master_user='root', master_use_gtid=slave_pos, master_connect_retry=1`;
    for (const server of REPLICAS) {
      await this.#query(server, follow);
      await this.#query(server, 'START SLAVE');
    }
    await this.#waitForReplicas(REPLICAS.length);
    await this.#query('a', 'CREATE DATABASE store');
    await this.#query('a', 'CREATE TABLE store.store (k VARCHAR(9) PRIMARY KEY, v TEXT)');
  }

  async #query(at: ServerName, sql: string): Promise<readonly RowDataPacket[]> {
    const [rows] = await this.#servers.get(at)!.client.query<RowDataPacket[]>(sql);
    return rows;
  }

  /** Waits until `count` semi-synchronous replicas are connected. */
  async #waitForReplicas(count: number): Promise<void> {
    await until(`${count} replicas follow`, async () => {
      const [row] = await this.#query('a', "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'");
      return Number(row!['Value']) === count;
    });
  }

  async put(at: ServerName, key: string, value: string): Promise<WriteResult> {
    const client = await connect(this.#servers.get(at)!.port);
    const response = client.query(WRITE, [key, value]).finally(() => {
      client.destroy();
    });
    return this.outcomeOf(response, () => this.#isBlocked(at));
  }

  /**
   * Whether a commit is waiting for an acknowledgement with no replica connected and a long
   * timeout.
   */
  async #isBlocked(at: ServerName): Promise<boolean> {
    const [clients] = await this.#query(at, "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'");
    const [timeout] = await this.#query(at, 'SELECT @@rpl_semi_sync_master_timeout AS ms');
    if (Number(clients!['Value']) > 0 || Number(timeout!['ms']) < 60_000) return false;
    const rows = await this.#query(at, 'SHOW PROCESSLIST');
    return rows.some((row) => String(row['State']).startsWith('Waiting for semi-sync ACK'));
  }

  async read(at: ServerName): Promise<string> {
    const [row] = await this.#query(at, "SELECT v FROM store.store WHERE k = 'x'");
    return (row?.['v'] as string | undefined) ?? 'none';
  }

  async blockReplication(replica: ServerName): Promise<void> {
    await this.#query(replica, 'STOP SLAVE IO_THREAD');
    await this.#waitForReplicas(replica === 'b' ? 1 : 0);
  }

  async unblockReplication(replica: ServerName): Promise<void> {
    await this.#query(replica, 'START SLAVE IO_THREAD');
  }

  async kill(at: ServerName): Promise<void> {
    await this.stop(this.#servers.get(at)!.process);
  }

  async restart(at: ServerName): Promise<void> {
    const server = this.#servers.get(at)!;
    server.process = this.run('mariadbd', server.args);
    server.client = await connect(server.port);
  }

  protected override disconnect(): void {
    for (const { client } of this.#servers.values()) client.destroy();
  }
}

async function connect(port: number): Promise<Connection> {
  return until(`a server listens on ${port}`, async () => {
    const client = await mysql().createConnection({ host: HOST, port, user: 'root' });
    // The tests kill servers, so connection errors are expected.
    client.on('error', () => undefined);
    return client;
  });
}
