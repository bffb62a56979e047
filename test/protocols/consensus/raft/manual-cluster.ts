import type { ClientReply, Command } from '../../../../src/protocols/consensus/key-value/index.ts';
import type { Disk, DiskError, NodeId } from '../../../../src/sim/engine/env.ts';
import { RandomStreams } from '../../../../src/sim/engine/random.ts';
import type { InvariantViolation } from '../../../../src/protocols/kit/protocol.ts';
import { bugs } from '../../../../src/protocols/consensus/raft/bugs.ts';
import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';
import type { RaftConfig } from '../../../../src/protocols/consensus/raft/config.ts';
import type { RaftPort } from '../../../../src/protocols/consensus/raft/port.ts';
import type { KeyValueReplica } from '../../../../src/protocols/consensus/raft/key-value-replica.ts';
import { RaftMonitor } from '../../../../src/protocols/consensus/raft/ghost/monitor.ts';
import type { RaftMessage } from '../../../../src/protocols/consensus/raft/messages.ts';
import { CORRECT, initialMembership } from '../../../../src/protocols/consensus/raft/node.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';

/** In-memory disk. A power loss keeps only what the last completed fsync covered. */
class ManualDisk implements Disk {
  #files = new Map<string, unknown[]>();
  #durable = new Map<string, unknown[]>();
  readonly tokens: number[] = [];

  read(file: string): readonly unknown[] {
    return this.#files.get(file) ?? [];
  }

  append(file: string, record: unknown): void {
    this.#files.set(file, [...this.read(file), record]);
  }

  truncate(file: string, length: number): void {
    this.#files.set(file, this.read(file).slice(0, length));
  }

  put(file: string, record: unknown): void {
    this.#files.set(file, [record]);
  }

  remove(file: string): void {
    this.#files.delete(file);
  }

  sync(token: number): void {
    this.tokens.push(token);
  }

  settle(): void {
    this.#durable = new Map(this.#files);
  }

  powerLoss(): void {
    this.#files = new Map(this.#durable);
    this.tokens.length = 0;
  }

  wipe(): void {
    this.#durable = new Map();
    this.powerLoss();
  }
}

export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: RaftMessage;
}

/**
 * A server that the test drives manually: no message is delivered and no timer fires unless the
 * test triggers it.
 */
export class ManualServer {
  readonly disk = new ManualDisk();
  readonly timers = new Map<string, number>();
  readonly sent: Envelope[] = [];
  readonly replies: { to: NodeId; call: number; reply: ClientReply }[] = [];
  readonly marks: string[] = [];
  nowUs = 0;
  raft!: KeyValueReplica;
  /** If true, every fsync completes immediately. */
  autoSync = true;
  #incarnation = 0;
  readonly #id: NodeId;
  readonly #boot: (port: RaftPort) => KeyValueReplica;
  readonly #streams: RandomStreams;

  constructor(id: NodeId, streams: RandomStreams, boot: (port: RaftPort) => KeyValueReplica) {
    this.#id = id;
    this.#streams = streams;
    this.#boot = boot;
    this.start();
  }

  /** Restarts the server on the same disk. */
  start(): void {
    this.#incarnation += 1;
    this.timers.clear();
    this.disk.tokens.length = 0;
    const incarnation = this.#incarnation;
    const current = (): boolean => incarnation === this.#incarnation;
    this.raft = this.#boot({
      id: this.#id,
      incarnation,
      disk: this.disk,
      nameOf: (id) => `n${id + 1}`,
      wallUs: () => this.nowUs,
      monotonicUs: () => this.nowUs,
      random: (purpose) => this.#streams.get(`node/n${this.#id + 1}/${purpose}`),
      send: (to, message) => {
        if (current()) this.sent.push({ from: this.#id, to, message: message as RaftMessage });
      },
      reply: (to, call, message) => {
        this.replies.push({ to, call, reply: message as unknown as ClientReply });
      },
      setTimer: (name, delayUs) => this.timers.set(name, delayUs),
      cancelTimer: (name) => this.timers.delete(name),
      mark: (name) => this.marks.push(name),
      log: () => undefined,
      exit: (reason) => {
        throw new Error(`${this.#id}: ${reason}`);
      },
    });
    this.raft.start();
    this.settle();
  }

  powerLoss(): void {
    this.disk.powerLoss();
    this.start();
  }

  step(from: NodeId, message: RaftMessage, call = 0): void {
    this.raft.step(from, message, call);
    this.settle();
  }

  timeout(timer: string): void {
    this.timers.delete(timer);
    this.raft.timeout(timer);
    this.settle();
  }

  /** Completes all pending fsyncs. */
  sync(error: DiskError | null = null): void {
    while (this.disk.tokens.length > 0) {
      this.disk.tokens.shift();
      if (error === null) this.disk.settle();
      this.raft.synced(error);
    }
  }

  settle(): void {
    if (this.autoSync) this.sync();
  }

  /** Removes and returns the messages sent since the last call. */
  take(): Envelope[] {
    return this.sent.splice(0);
  }

  /** Like `take`, but returns only the messages of one type. */
  takeOf<T extends RaftMessage['type']>(type: T): Extract<RaftMessage, { type: T }>[] {
    return this.take()
      .map(({ message }) => message)
      .filter((message): message is Extract<RaftMessage, { type: T }> => message.type === type);
  }

  /** Returns the terms of the uncompacted entries, for example `[1, 1, 2]`. */
  terms(): number[] {
    const { log } = this.raft;
    const terms: number[] = [];
    for (let index = log.compactedIndex + 1; index <= log.lastIndex; index += 1)
      terms.push(log.termAt(index)!);
    return terms;
  }
}

/** Returns the value that the entry's command writes, or undefined if it has no command. */
export function getWrittenValue(entry: Entry | undefined): unknown {
  return (entry?.command as Command | null | undefined)?.value;
}

/**
 * Creates entries with the given terms, starting at index 1. Each writes the value `index/term`.
 */
export function createEntries(terms: readonly number[]): Entry[] {
  return terms.map((term, i) => ({
    index: i + 1,
    term,
    prevTerm: i === 0 ? 0 : terms[i - 1]!,
    command: {
      session: 0,
      sequence: 0,
      f: 'write',
      key: 'x',
      value: `${i + 1}/${term}`,
    },
    membership: null,
    timeUs: 0,
  }));
}

/** Manually driven servers with a shared message queue and the invariant monitor. */
export class ManualCluster {
  readonly servers: ManualServer[] = [];
  readonly violations: InvariantViolation[] = [];
  readonly config: RaftConfig;
  readonly monitor: RaftMonitor;
  mail: Envelope[] = [];

  constructor(
    size: number,
    config: Readonly<Record<string, unknown>> = {},
    bug: string | null = null,
  ) {
    this.config = raft.parseConfig({ batch: '0ms', ...config }, size);
    const servers = Array.from({ length: size }, (_, id) => id);
    const initial = initialMembership(servers, this.config);
    const monitor = new RaftMonitor(
      servers,
      this.config,
      initial,
      (id) => `n${id + 1}`,
      (violation) => this.violations.push(violation),
      () => Math.max(0, ...this.servers.map((server) => server.nowUs)),
    );
    this.monitor = monitor;
    const streams = new RandomStreams('hand');
    const planted = bugs.find(({ id }) => id === bug);
    if (bug !== null && planted === undefined) throw new RangeError(`unknown bug "${bug}"`);
    const Core = planted?.classes?.core ?? CORRECT.core;
    for (const id of servers)
      this.servers.push(
        new ManualServer(id, streams, (port) => new Core(port, this.config, initial, monitor)),
      );
  }

  /**
   * Delivers the messages that `keep` accepts, and drops the others, until no server sends any
   * more.
   */
  stabilize(keep: (envelope: Envelope) => boolean = () => true): void {
    for (let round = 0; round < 200; round += 1) {
      this.collect();
      const mail = this.mail.filter(keep);
      this.mail = [];
      if (mail.length === 0) return;
      for (const envelope of mail) this.deliver(envelope);
    }
    throw new Error('the servers do not stop sending');
  }

  collect(): void {
    for (const server of this.servers) this.mail.push(...server.take());
  }

  deliver(envelope: Envelope): void {
    this.servers[envelope.to]?.step(envelope.from, envelope.message);
  }

  /**
   * Runs an election for `id`. Only messages between the servers in `among`, which must include it,
   * are delivered.
   */
  campaign(id: NodeId, among?: readonly NodeId[]): void {
    this.drop();
    this.servers[id]!.timeout('election');
    this.stabilize(this.between(among));
  }

  propose(id: NodeId, value: unknown): void {
    this.servers[id]!.step(
      99,
      { type: 'ClientRequest', session: 0, sequence: 0, f: 'write', key: 'x', value },
      1,
    );
  }

  /**
   * Fires the server's heartbeat timer and delivers the resulting messages between the servers in
   * `among`.
   */
  heartbeat(id: NodeId, among?: readonly NodeId[]): void {
    this.servers[id]!.timeout('heartbeat');
    this.stabilize(this.between(among));
  }

  /** Drops all messages in flight. */
  drop(): void {
    this.collect();
    this.mail = [];
  }

  between(among?: readonly NodeId[]): (envelope: Envelope) => boolean {
    if (among === undefined) return () => true;
    return ({ from, to }) => among.includes(from) && among.includes(to);
  }

  terms(): number[][] {
    return this.servers.map((server) => server.terms());
  }
}
