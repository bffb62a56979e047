import { describeMembership } from '../../../../src/protocols/consensus/raft/membership.ts';
import { ManualCluster, createEntries } from './manual-cluster.ts';
import { append } from './message-builders.ts';

/** Parses `n2` or `2` into a server id. */
const parseId = (arg: string): number => Number(arg.replace('n', '')) - 1;
const nameOf = (id: number): string => `n${id + 1}`;

/** Parses an argument such as `voters=1,2` into a list of ids. */
function parseIds(args: readonly string[], key: string): number[] {
  const found = args.find((arg) => arg.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
  return found === '' ? [] : found.split(',').map(parseId);
}

/** Result of a script: its lines, with the output of each command inserted after it. */
export interface ScriptResult {
  readonly transcript: string;
  readonly violations: readonly unknown[];
}

/** Runs a command script against a manually driven cluster. */
export class InteractionScript {
  #cluster = new ManualCluster(3);
  readonly #transcript: string[] = [];

  play(text: string): ScriptResult {
    for (const line of text.trimEnd().split('\n')) {
      if (line.startsWith('> ')) continue;
      this.#transcript.push(line);
      if (line === '' || line.startsWith('#')) continue;
      const [command = '', ...args] = line.split(' ');
      this.#run(command, args);
    }
    return { transcript: `${this.#transcript.join('\n')}\n`, violations: this.#cluster.violations };
  }

  #run(command: string, args: readonly string[]): void {
    const cluster = this.#cluster;
    const among = args.filter((arg) => /^n?\d+$/.test(arg)).map(parseId);
    const server = cluster.servers[among[0] ?? 0]!;
    switch (command) {
      case 'cluster':
        this.#begin(args);
        return;
      case 'has':
        // `has n2 term=6 1 1 1 4` gives the server this log, as if sent by a leader of that term.
        this.#fill(args);
        return;
      case 'campaign':
        server.timeout('election');
        return;
      case 'heartbeat':
      case 'check-quorum':
        server.timeout(command === 'heartbeat' ? 'heartbeat' : 'checkQuorum');
        return;
      case 'propose':
        cluster.propose(parseId(args[0]!), args[1]);
        return;
      case 'time':
        for (const one of cluster.servers) one.nowUs += Number(args[0]!.replace('ms', '')) * 1_000;
        return;
      case 'transfer':
        this.#print(server.raft.requestTransfer(among[1]!) ? 'begun' : 'refused');
        server.settle();
        return;
      case 'members': {
        const rejection = server.raft.requestMembership(
          parseIds(args, 'voters'),
          parseIds(args, 'learners'),
        );
        this.#print(rejection ?? 'proposed');
        server.settle();
        return;
      }
      case 'leave-joint':
        server.step(99, { type: 'LeaveJoint' }, 5);
        return;
      case 'hold-disk':
        for (const id of among) cluster.servers[id]!.autoSync = false;
        return;
      case 'sync':
        for (const id of among) cluster.servers[id]!.sync();
        return;
      case 'sync-one':
        // Completes only the oldest fsync.
        server.disk.tokens.shift();
        server.disk.settle();
        server.raft.synced(null);
        return;
      case 'free-disk':
        for (const id of among) {
          cluster.servers[id]!.autoSync = true;
          cluster.servers[id]!.settle();
        }
        return;
      case 'deliver':
        this.#deliver(among, args);
        return;
      case 'stabilize':
        cluster.stabilize(cluster.between(among.length === 0 ? undefined : among));
        return;
      case 'drop':
        cluster.drop();
        return;
      case 'restart':
        server.start();
        return;
      case 'power-loss':
        server.powerLoss();
        return;
      case 'mail':
        this.#mail();
        return;
      case 'log':
        this.#log();
        return;
      case 'membership':
        for (const [id, one] of cluster.servers.entries())
          this.#print(`${nameOf(id)} ${describeMembership(one.raft.membership, nameOf)}`);
        return;
      case 'progress':
        this.#progress(among[0]!);
        return;
      default:
        throw new Error(`unknown command: ${command}`);
    }
  }

  #print(text: string): void {
    this.#transcript.push(`> ${text}`);
  }

  #begin([size, ...switches]: readonly string[]): void {
    const config = switches.map((entry): [string, unknown] => {
      const [key, value] = entry.split('=');
      return [key!, JSON.parse(value!)];
    });
    this.#cluster = new ManualCluster(Number(size), Object.fromEntries(config));
    for (const server of this.#cluster.servers) server.nowUs = 1_000_000;
  }

  #fill([name, term, ...terms]: readonly string[]): void {
    const server = this.#cluster.servers[parseId(name!)]!;
    const entries = createEntries(terms.map(Number));
    const leaderTerm = Number(term!.replace('term=', ''));
    const leaderId = (parseId(name!) + 1) % this.#cluster.servers.length;
    server.step(leaderId, append({ term: leaderTerm, leaderId, entries }));
    server.take();
    server.nowUs += 1_000_000;
  }

  /**
   * Delivers the messages in flight once, optionally filtered by recipient and `type=`, and drops
   * the rest.
   */
  #deliver(among: readonly number[], args: readonly string[]): void {
    const cluster = this.#cluster;
    const type = args.find((arg) => arg.startsWith('type='))?.slice(5);
    cluster.collect();
    for (const envelope of cluster.mail.splice(0)) {
      if (among.length > 0 && !among.includes(envelope.to)) continue;
      if (type === undefined || envelope.message.type === type) cluster.deliver(envelope);
    }
  }

  #mail(): void {
    const cluster = this.#cluster;
    cluster.collect();
    if (cluster.mail.length === 0) this.#print('nothing is under way');
    for (const { from, to, message } of cluster.mail) {
      const parts: string[] = [];
      if (message.type === 'AppendEntries')
        parts.push(
          `after ${message.prevLogIndex}/t${message.prevLogTerm}`,
          `entries [${message.entries.map(({ term }) => term).join(' ')}]`,
          `commit ${message.leaderCommit}`,
        );
      if (message.type === 'AppendEntriesReply')
        parts.push(
          message.success ? `match ${message.matchIndex}` : `refuses ${message.rejectedIndex}`,
        );
      if ('voteGranted' in message) parts.push(message.voteGranted ? 'granted' : 'refused');
      if (message.type === 'InstallSnapshot') parts.push(`to ${message.lastIncludedIndex}`);
      const term = 'term' in message ? ` t${message.term}` : '';
      this.#print(
        `${nameOf(from)} to ${nameOf(to)} ${message.type}${term} ${parts.join(', ')}`.trimEnd(),
      );
    }
  }

  #log(): void {
    for (const [id, server] of this.#cluster.servers.entries()) {
      const { role, currentTerm, commitIndex } = server.raft;
      this.#print(
        `${nameOf(id)} ${role} t${currentTerm} [${server.terms().join(' ')}] commit ${commitIndex}`,
      );
    }
  }

  #progress(id: number): void {
    const { progress } = this.#cluster.servers[id]!.raft;
    for (const [peer, one] of progress.entries())
      if (one !== undefined && peer !== id)
        this.#print(`${nameOf(peer)} ${one.mode} match ${one.matchIndex} next ${one.nextIndex}`);
  }
}
