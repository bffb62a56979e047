import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';

import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { integerReply } from '../../../src/redis/integers.ts';
import { ioredis } from '../clients.ts';
import { FAIR_LUA } from './fair-lua.ts';

/** Set `REDIS_SERVER` if the binary is not on the PATH. */
const BINARY = process.env['REDIS_SERVER'] ?? 'redis-server';

/** The server options for each append-only mode. */
export const AOF_OPTIONS: Readonly<Record<AofMode, readonly string[]>> = {
  off: ['--appendonly', 'no'],
  no: ['--appendonly', 'yes', '--appendfsync', 'no'],
  everysec: ['--appendonly', 'yes', '--appendfsync', 'everysec'],
  always: ['--appendonly', 'yes', '--appendfsync', 'always'],
};

/** The Lua source of the scripts that the simulated server implements by name. */
const LUA: ReadonlyMap<string, string> = new Map(
  Object.entries({
    acquire:
      "if redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('incr', KEYS[2]) else return nil end",
    release:
      "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end",
    extend:
      "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) else return 0 end",
    'extend-or-take':
      "local v = redis.call('get', KEYS[1]); if v and v ~= ARGV[1] then return 0 end; redis.call('set', KEYS[1], ARGV[1], 'PX', ARGV[2]); return 1",
    fence:
      "local n = math.max(tonumber(redis.call('get', KEYS[1]) or '0'), tonumber(ARGV[1])); redis.call('set', KEYS[1], n); return n",
    'claim-token':
      "local c, n = tonumber(redis.call('get', KEYS[1]) or '0'), tonumber(ARGV[1]); if not c or not n or n <= c then return 0 end; redis.call('set', KEYS[1], ARGV[1]); return n",
    'try-acquire':
      "return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) or redis.call('pttl', KEYS[1])",
    'release-and-tell':
      "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]); redis.call('publish', ARGV[2], 'released'); return 1 else return 0 end",
    'acquire-all':
      "if redis.call('exists', unpack(KEYS)) > 0 then return nil end; for _, key in ipairs(KEYS) do redis.call('set', key, ARGV[1], 'PX', ARGV[2]) end; return redis.status_reply('OK')",
    'release-all':
      "local own = 0; for _, key in ipairs(KEYS) do if redis.call('get', key) == ARGV[1] then own = own + redis.call('del', key) end end; return own",
    'extend-all':
      "for _, key in ipairs(KEYS) do if redis.call('get', key) ~= ARGV[1] then return 0 end end; for _, key in ipairs(KEYS) do redis.call('pexpire', key, ARGV[2]) end; return 1",
    ...FAIR_LUA,
  }),
);

/** A real Redis server that the test starts on loopback and accesses through ioredis. */
export class RealRedis {
  readonly port: number;
  /**
   * Whether to keep the default snapshot settings. Set this before starting. Defaults to no
   * snapshots.
   */
  savesAsInstalled = false;
  readonly #options: readonly string[];
  readonly #folder = mkdtempSync(join(tmpdir(), 'splitbrain-redis-'));
  #server: ChildProcess | null = null;
  #client: Redis | null = null;

  constructor(port: number, ...options: readonly string[]) {
    this.port = port;
    this.#options = options;
  }

  /** @throws Error with installation instructions if the binary is missing. */
  async start(): Promise<void> {
    if (spawnSync(BINARY, ['--version']).status !== 0)
      throw new Error(
        `${BINARY} does not run. Install it (Debian: apt-get install redis-server), or name it in REDIS_SERVER.`,
      );
    const args = ['--port', String(this.port), '--bind', '127.0.0.1', '--dir', this.#folder];
    // Ignore SIGXFSZ, so that exceeding the file size limit is a write error and does not kill the
    // server.
    const command = ['-c', 'trap "" XFSZ; exec "$0" "$@"', BINARY, ...args];
    if (!this.savesAsInstalled) command.push('--save', '');
    this.#server = spawn('/bin/sh', [...command, ...this.#options], { stdio: 'ignore' });
    this.#client = new (ioredis().Redis)(this.port, '127.0.0.1', {
      retryStrategy: () => 50,
      // Allow a minute for startup. The default of one second is too short on a busy machine.
      maxRetriesPerRequest: 1_200,
      protocol: 2,
      // ioredis would round integers beyond 2^53.
      stringNumbers: true,
    });
    // Each connection attempt emits an error until the server listens.
    this.#client.on('error', () => undefined);
    await this.#client.ping();
  }

  /** Returns the output of `INFO persistence`. */
  async persistence(): Promise<string> {
    return JSON.stringify(await this.send(['INFO', 'persistence']));
  }

  /** Kills the server with SIGKILL. Its writes stay in the page cache. */
  async kill(): Promise<void> {
    this.#client?.disconnect();
    if (this.#server === null) return;
    const gone = once(this.#server, 'exit');
    this.#server.kill('SIGKILL');
    await gone;
    this.#server = null;
  }

  /** Limits the server's file size, so that larger writes fail with EFBIG. */
  limitFiles(sizeBytes: number): void {
    const { pid } = this.#server!;
    const limited = spawnSync('prlimit', [`--pid=${pid}`, `--fsize=${sizeBytes}`]);
    if (limited.status !== 0)
      throw new Error('prlimit does not run. Install it (Debian: apt-get install util-linux).');
  }

  async stop(): Promise<void> {
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  /**
   * Sends a command, with scripts given by name, and returns the reply in the simulated server's
   * format.
   */
  async send(command: readonly string[]): Promise<unknown> {
    const [verb, ...args] = resolveScript(command);
    try {
      return convertReply(await this.#client!.callBuffer(verb!, ...args));
    } catch (error) {
      return { error: (error as Error).message };
    }
  }
}

/**
 * Converts an ioredis reply, in which strings are buffers and integers are strings, to the
 * simulated server's format.
 */
function convertReply(raw: unknown): unknown {
  if (Array.isArray(raw)) return raw.map(convertReply);
  return typeof raw === 'string' ? integerReply(BigInt(raw)) : (raw?.toString() ?? null);
}

function resolveScript(command: readonly string[]): readonly string[] {
  const [verb = '', word = '', ...rest] = command;
  const lua = LUA.get(verb === 'SCRIPT' ? (rest[0] ?? '') : word);
  if (lua === undefined) return command;
  if (verb === 'EVAL') return [verb, lua, ...rest];
  if (verb === 'SCRIPT') return [verb, word, lua];
  return verb === 'EVALSHA'
    ? [verb, createHash('sha1').update(lua).digest('hex'), ...rest]
    : command;
}
