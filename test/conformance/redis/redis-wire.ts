import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { redis } from '../../../src/services/servers/redis/index.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { SimulatedTcp } from '../../../src/sim/tcp/simulated-tcp.ts';
import { buildWorld } from '../../sim/support/build-world.ts';
import { generateCommands } from './redis-wire-commands.ts';

type Commands = readonly (readonly string[])[];

/** Set `REDIS_SERVER` if the binary is not on the PATH. */
const BINARY = process.env['REDIS_SERVER'] ?? 'redis-server';

/** Encodes a command in RESP, with one character per byte. */
export function encoded(args: readonly string[]): string {
  const parts = args.map((word) => `$${word.length}\r\n${word}\r\n`);
  return `*${args.length}\r\n${parts.join('')}`;
}

/** Ends a sequence. DISCARD is needed because a transaction may still be open. */
const LAST = [['DISCARD'], ['ECHO', 'that was all']];
const END = '$12\r\nthat was all\r\n';

/** A real server that the test starts on a Unix socket. */
export class RealServer {
  readonly #folder = mkdtempSync(join(tmpdir(), 'splitbrain-redis-'));
  #process: ChildProcess | null = null;

  async start(): Promise<void> {
    if (spawnSync(BINARY, ['--version']).status !== 0)
      throw new Error(
        `${BINARY} does not run. Install it (Debian: apt-get install redis-server), or name it in REDIS_SERVER.`,
      );
    const socket = join(this.#folder, 'socket');
    // A high `hz` makes the server time out blocked clients promptly.
    const options = [
      '--port',
      '0',
      '--hz',
      '500',
      '--unixsocket',
      socket,
      '--dir',
      this.#folder,
      '--save',
      '',
    ];
    this.#process = spawn(BINARY, options, { stdio: 'ignore' });
    for (let tries = 0; tries < 3_000; tries += 1) {
      await pause(20);
      if ((await this.send([]).catch(() => null)) !== null) return;
    }
    throw new Error(`${BINARY} does not answer`);
  }

  connect(): Socket {
    return connect(join(this.#folder, 'socket'));
  }

  send(commands: Commands): Promise<readonly string[]> {
    return new Promise((resolve, reject) => {
      const socket = this.connect();
      let text = '';
      socket.setEncoding('latin1').on('data', (part: string) => {
        text += part;
        if (!text.endsWith(END)) return;
        socket.destroy();
        resolve(splitReplies(text).slice(0, -LAST.length));
      });
      socket.on('error', reject);
      socket.write([...commands, ...LAST].map(encoded).join(''), 'latin1');
    });
  }

  stop(): void {
    this.#process?.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Returns the simulated server's replies to the same bytes. */
export async function getSimulatedReplies(commands: Commands): Promise<readonly string[]> {
  const made: { tcp?: SimulatedTcp } = {};
  let text = '';
  const { simulation } = buildWorld({
    nodes: {
      cache: (env) => redis()({ tcp: made.tcp! }, env),
      client: (env) => ({
        onStart: () => {
          const end = made.tcp!.machineOf(env.id).connect(made.tcp!.addressOf(0), 6379, {
            connected: () => {
              end.read(true);
              send();
            },
            received: (bytes) => (text += Buffer.from(bytes).toString('latin1')),
            ended: () => undefined,
            failed: () => undefined,
            writable: () => {
              send();
            },
          });
          let rest = Buffer.from([...commands, ...LAST].map(encoded).join(''), 'latin1');
          const send = (): void => {
            const taken = end.write(rest);
            rest = rest.subarray(typeof taken === 'number' ? taken : rest.length);
          };
        },
      }),
    },
  });
  made.tcp = new SimulatedTcp(simulation);
  while (!text.endsWith(END) && simulation.nowUs < 60_000_000)
    await simulation.runAsync({ untilUs: simulation.nowUs + 100_000 });
  return splitReplies(text).slice(0, -LAST.length);
}

/** Splits raw RESP text into single replies. */
function splitReplies(text: string): readonly string[] {
  const replies: string[] = [];
  for (let at = 0; at < text.length;) {
    const end = endOf(text, at);
    replies.push(text.slice(at, end));
    at = end;
  }
  return replies;
}

function endOf(text: string, from: number): number {
  const line = text.indexOf('\r\n', from);
  const count = Number(text.slice(from + 1, line));
  let at = line + 2;
  if ('$=!'.includes(text[from]!)) return count < 0 ? at : at + count + 2;
  if (!'*~%>'.includes(text[from]!)) return at;
  for (let left = text[from] === '%' ? 2 * count : count; left > 0; left -= 1) at = endOf(text, at);
  return at;
}

/** Returns the commands of one sequence, starting with FLUSHALL. */
export function sequenceOf(seed: number, protocol: string): Commands {
  const stream = new RandomStream(String(seed), 'commands');
  return [['FLUSHALL'], ['HELLO', protocol], ...generateCommands(stream, 100)];
}

/** Pairs each command with its reply, except for the two setup commands. */
export function transcript(commands: Commands, replies: readonly string[]): readonly string[] {
  return commands.slice(2).map((args, at) => {
    return `${args.join(' ')} -> ${comparable(args, replies[at + 2] ?? 'nothing')}`;
  });
}

const UNORDERED = new Set([
  'SMEMBERS',
  'SINTER',
  'SUNION',
  'SDIFF',
  'KEYS',
  'SCAN',
  'SSCAN',
  'HSCAN',
  'ZSCAN',
  'SPOP',
  'SRANDMEMBER',
  'HRANDFIELD',
  'ZRANDMEMBER',
]);

/**
 * Sorts the lines of replies that have no defined order. EXEC is included, because it can contain
 * any command.
 */
function comparable([verb = '']: readonly string[], reply: string): string {
  if (!UNORDERED.has(verb.toUpperCase()) && verb !== 'EXEC') return reply;
  return reply
    .split('\r\n')
    .toSorted((a, b) => (a < b ? -1 : 1))
    .join('\r\n');
}
