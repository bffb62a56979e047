import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach } from 'vitest';

import { SEQUENCES, TICK_MS, TIMEOUT_MS, sequence, type Step } from './zookeeper-sequences.ts';
import { simulated } from './zookeeper-simulated.ts';
import { transcript, type Observed } from './zookeeper-transcript.ts';
import { WireClient, type WireReply } from './zookeeper-wire.ts';

/** The location of the jar files. */
const CLASSPATH = process.env['ZOOKEEPER_CLASSPATH'] ?? '/usr/share/java/*';
const PORT = 19_021;
export const ALL_INDICES = Array.from({ length: SEQUENCES }, (_, index) => index);
/**
 * Tolerance for the time between the server's last message from a client and the other client's
 * first event.
 */
const SLACK_MS = 700;

/** Plays the steps on the real server with two clients. */
class Player {
  readonly observed: Observed[] = [];
  readonly sessions: number[] = [];
  readonly #clients = [0, 1].map(() => new WireClient(`127.0.0.1:${PORT}`, TIMEOUT_MS));

  async play(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      const response = await this.#do(step);
      // A read acts as a barrier, because its response follows all earlier watch events.
      for (const client of this.#clients)
        if (client.isConnected) await client.read('Exists', '/', false);
      const events = this.#clients.map((client) => client.events.splice(0));
      this.observed.push({ ...response, events });
    }
  }

  async end(): Promise<void> {
    for (const client of this.#clients) if (client.isConnected) await client.close();
  }

  async #do(step: Step): Promise<Omit<Observed, 'events'>> {
    const client = this.#clients[step.client]!;
    switch (step.does) {
      case 'open':
        this.sessions.push(await client.open());
        return { status: 'opened' };
      case 'close':
        await client.close();
        return { status: 'closed' };
      case 'drop':
        client.drop();
        return { status: 'dropped' };
      case 'resume':
        return { status: await client.resume() };
      case 'expire':
        return this.#expire(client);
      case 'read':
        return client.read(step.type, step.path, step.watch);
      case 'multi':
        return { status: 'multi', results: multiResults(await client.multi(step.ops)) };
      case 'single':
        return client.write(step.operation);
    }
  }

  async #expire(client: WireClient): Promise<Omit<Observed, 'events'>> {
    const silentMs = Date.now();
    client.drop();
    const other = this.#clients.find((one) => one !== client)!;
    other.eventMs = 0;
    await pause(TIMEOUT_MS + TICK_MS + SLACK_MS);
    if (other.eventMs === 0) return { status: 'expired' };
    const lifeMs = other.eventMs - silentMs;
    return {
      status: 'expired',
      inWindow: lifeMs > TIMEOUT_MS - SLACK_MS && lifeMs <= TIMEOUT_MS + TICK_MS + SLACK_MS,
    };
  }
}

function multiResults({ status, results }: WireReply): Observed['results'] & object {
  return results ?? [{ status }];
}

/** Plays the sequences with these numbers, `wave` at a time, and returns their transcripts. */
export async function playSequences(indices: readonly number[], wave: number) {
  const real: (readonly string[])[] = [];
  for (let from = 0; from < indices.length; from += wave) {
    const played = indices.slice(from, from + wave).map(async (index) => {
      const fromMs = Date.now();
      const player = new Player();
      await player.play(sequence(index));
      await player.end();
      return transcript(player.observed, player.sessions, { fromMs, toMs: Date.now() });
    });
    real.push(...(await Promise.all(played)));
  }
  return real;
}

export function findDifferences(indices: readonly number[], real: readonly (readonly string[])[]) {
  return indices.flatMap((index, position) => {
    const steps = sequence(index);
    const ours = simulated(index, steps);
    return real[position]!.flatMap((line, at) =>
      line === ours[at]
        ? []
        : [
            `sequence ${index}, step ${at} (${JSON.stringify(steps[at])}): ${ours[at]}, ZooKeeper: ${line}`,
          ],
    );
  });
}

/** Starts a server before each test of the file, and stops it afterwards. */
export function useRealZooKeeper(): void {
  let folder: string;
  let server: ChildProcess | undefined;

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'splitbrain-zookeeper-'));
    if (spawnSync('java', ['-version']).status !== 0)
      throw new Error(
        'java does not run. Install it (Debian: apt-get install default-jre-headless).',
      );
    if (CLASSPATH === '/usr/share/java/*' && !existsSync('/usr/share/java/zookeeper.jar'))
      throw new Error(
        'There is no /usr/share/java/zookeeper.jar. Install it (Debian: apt-get install libzookeeper-java), or name the jars in ZOOKEEPER_CLASSPATH.',
      );
    const config = [
      `tickTime=${TICK_MS}`,
      `dataDir=${folder}`,
      `clientPort=${PORT}`,
      'clientPortAddress=127.0.0.1',
      'admin.enableServer=false',
      'maxClientCnxns=0',
    ];
    writeFileSync(join(folder, 'zoo.cfg'), config.join('\n'));
    const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
    const options = ['-Dzookeeper.forceSync=no', '-cp', CLASSPATH, main, join(folder, 'zoo.cfg')];
    server = spawn('java', options, { stdio: 'ignore' });
    const first = new WireClient(`127.0.0.1:${PORT}`, TIMEOUT_MS);
    for (let attempt = 0; !first.isConnected; attempt += 1) {
      if (attempt === 180) throw new Error(`ZooKeeper does not answer on port ${PORT}.`);
      await Promise.race([first.open(), pause(1_000)]);
    }
    await first.close();
  });

  afterEach(async () => {
    if (server?.kill('SIGKILL')) await once(server, 'exit');
    rmSync(folder, { recursive: true, force: true });
  });
}
