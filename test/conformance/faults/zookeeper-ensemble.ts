import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { findFreePorts } from '../free-ports.ts';
import { Link } from './link.ts';
import { entry, MEMBERS, type Member } from './zookeeper.ts';

const CLASSPATH = process.env['ZOOKEEPER_CLASSPATH'] ?? '/usr/share/java/zookeeper.jar';
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
/** These options make a JVM start with less CPU time. */
const JVM = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx64m', '-XX:-UsePerfData'];
/** The first three are those of `zoo_sample.cfg`. */
const SETTINGS = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'forceSync=no',
  'preAllocSize=64',
  'admin.enableServer=false',
  'clientPortAddress=127.0.0.1',
];
const MAX_WAIT_MS = 120_000;
const CURATOR = ['recipes', 'framework', 'client'].map(
  (one) => `/usr/share/java/curator-${one}.jar`,
);

/** The command of each client program. */
const CLIENTS = {
  node: [process.execPath, entry],
  curator: [
    'java',
    ...JVM,
    ...['-cp', [...CURATOR, CLASSPATH, '/usr/share/java/slf4j-nop.jar'].join(':')],
    join(import.meta.dirname, '../programs/CuratorLock.java'),
  ],
} as const;

export type Client = keyof typeof CLIENTS;

/** A process, and the links that isolate it. */
export interface Party {
  readonly process: ChildProcess;
  readonly links: readonly Link[];
}

interface Server extends Party {
  readonly clientPort: number;
}

async function waitUntil(what: string, test: () => unknown): Promise<void> {
  for (const fromMs = Date.now(); !(await test()); await sleep(200))
    if (Date.now() - fromMs > MAX_WAIT_MS) throw new Error(`timed out waiting for ${what}`);
}

/** Returns the response to a four-letter command, or null if nothing listens on the port. */
function ask(port: number, command: string): Promise<string | null> {
  const socket = connect(port, '127.0.0.1');
  socket.end(command);
  return text(socket).catch(() => null);
}

/** Three real ZooKeeper servers on the loopback interface, and their clients. */
export class Ensemble {
  /** The lines that the clients have logged. */
  readonly lines: string[] = [];
  readonly members = new Map<Member, Server>();
  readonly #folder = mkdtempSync(join(tmpdir(), 'splitbrain-zookeeper-'));
  readonly #processes: ChildProcess[] = [];
  readonly #links: Link[] = [];

  async start(): Promise<void> {
    const ids = [1, 2, 3];
    const nodes = [];
    for (const id of ids) {
      const [clientPort, quorumPort, electionPort] = await findFreePorts(3);
      nodes.push({ id, clientPort, quorumPort, electionPort, links: [], peers: [] });
    }
    for (const from of nodes)
      for (const to of nodes) {
        let ports = [to.quorumPort, to.electionPort];
        if (from !== to) {
          const [quorum, election] = await Promise.all(ports.map((port) => this.openLink(port)));
          // A follower may call before its new leader listens.
          quorum.link.retries = 10;
          ports = [quorum.port, election.port];
          // A server with a higher id would connect back past the link, so only it may call.
          election.link.cut();
          for (const { links } of [from, to])
            links.push(quorum.link, ...(from.id > to.id ? [election.link] : []));
        }
        from.peers.push(`server.${to.id}=127.0.0.1:${ports.join(':')}`);
      }
    const servers = nodes.map((node) => ({ ...node, process: this.#startServer(node) }));
    for (const { electionPort } of servers)
      await waitUntil('a server', async () => (await ask(electionPort, '')) !== null);
    for (const link of servers.flatMap(({ links }) => links)) link.heal();
    await waitUntil('a leader', async () => {
      const reports = await Promise.all(servers.map(({ clientPort }) => ask(clientPort, 'srvr')));
      const select = (mode: string) => servers.filter((_, at) => reports[at]?.includes(mode));
      const ordered = [...select('Mode: leader'), ...select('Mode: follower')];
      for (const [at, server] of ordered.entries()) this.members.set(MEMBERS[at]!, server);
      return ordered.length === MEMBERS.length;
    });
  }

  async openLink(targetPort: number): Promise<{ link: Link; port: number }> {
    const [port] = await findFreePorts(1);
    const link = await Link.open(port!, targetPort);
    this.#links.push(link);
    return { link, port: port! };
  }

  /** Starts the client program, and waits for its first line. */
  async startClient(kind: Client, env: Record<string, string>): Promise<ChildProcess> {
    const [program, ...options] = CLIENTS[kind];
    const client = spawn(program, options, {
      env: { ...env, PATH: process.env['PATH'] },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#processes.push(client);
    const output = createInterface({ input: client.stdout });
    output.on('line', (line) => this.lines.push(line));
    await once(output, 'line', { signal: AbortSignal.timeout(MAX_WAIT_MS) });
    return client;
  }

  async stop(): Promise<void> {
    for (const child of this.#processes) if (child.kill('SIGKILL')) await once(child, 'exit');
    for (const link of this.#links) link.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #startServer(node: { id: number; clientPort: number; peers: string[] }): ChildProcess {
    const folder = join(this.#folder, String(node.id));
    const config = [...SETTINGS, `dataDir=${folder}`, `clientPort=${node.clientPort}`];
    mkdirSync(folder);
    writeFileSync(join(folder, 'myid'), String(node.id));
    writeFileSync(join(folder, 'zoo.cfg'), [...config, ...node.peers].join('\n'));
    const options = [...JVM, '-cp', CLASSPATH, MAIN, join(folder, 'zoo.cfg')];
    const server = spawn('java', options, { stdio: 'ignore' });
    this.#processes.push(server);
    return server;
  }
}
