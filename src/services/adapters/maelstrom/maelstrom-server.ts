import { IncarnationEnv, type ContextKey } from '../../../sim/index.ts';
import { describeValue, fact, isMapping } from '../../../util/index.ts';
import { TIMED_OUT, type AdapterNode } from '../adapter-node.ts';
import type { ReplicaContext } from '../leaders.ts';
import type { MaelstromOptions } from '../options.ts';
import { DUPLICATE_REQUEST } from '../transport.ts';
import { ANSWERED, reportMistake, type Mistake } from './mistakes.ts';
import { createGrid, nameNodes, SERVICES, type Body } from './protocol.ts';

/** Holds the whole line in a message whose body alone would not restore it. */
const LINE = '$line';
/** `JSON.parse` rounds 64-bit integers, and two keys are reserved. */
const INEXACT = /[:,[]\s*-?\d{16}|"\$(?:bytes|line)"/;
/** On stderr, so that the node still runs under Maelstrom. */
const LEADER_HINT = /splitbrain: (?:leader (\d+)|follower)\s*$/;
/** The sender of `init`, `topology` and the operations. The clients of the workload begin with c1. */
const SETUP_CLIENT = 'c0';
export const SETUP_TIMEOUT_MS = 10_000;
const STDOUT = 1;
const NOT_SET_UP = 'the node has not answered init or topology';

const DELIVERED: ContextKey<Set<string>> = Symbol('requests delivered to Maelstrom nodes');

interface Message {
  readonly src: string;
  readonly dest: string;
  readonly body: unknown;
}

/** Connects the stdin and stdout of one node to the simulated network. */
export class MaelstromServer {
  readonly #node: AdapterNode;
  readonly #context: ReplicaContext;
  readonly #options: MaelstromOptions;
  readonly #write: (text: string) => void;
  readonly #waiting = new Map<unknown, (reply: Body) => void>();
  /** Messages wait for the set-up, unless they come from peers and the node has written to one. */
  readonly #held: [from: string, body: Body, event: number][] = [];
  #hears: 'none' | 'peers' | 'all' = 'none';

  /** @param start Starts the program, and returns a function that writes to its stdin. */
  constructor(
    node: AdapterNode,
    context: ReplicaContext,
    options: MaelstromOptions,
    start: () => (text: string) => void,
  ) {
    this.#node = node;
    this.#context = context;
    this.#options = options;
    const { servers, directory } = context;
    if (servers.join() !== nameNodes(servers.length).join())
      node.reject(
        `Maelstrom's nodes are n0, n1 and so on, but the topology has ${servers.join(', ')}`,
        'Set `adapter.servers` instead of `topology.servers`',
      );
    node.program.process.chdir(directory);
    node.program.onLine = (line, descriptor) => {
      if (descriptor === STDOUT) this.#route(line);
      else if (options.workload === 'lin-kv') this.#readHint(line);
      return descriptor === STDOUT;
    };
    this.#write = start();
    void this.#setUp();
  }

  /** @param event The event in which a held message arrived. */
  receive(from: string, body: Body, event?: number): void {
    const { name, servers } = this.#context;
    const { transport } = this.#node;
    const isPeer = servers.includes(from);
    if (this.#hears === 'none' || (this.#hears === 'peers' && !isPeer))
      // The message counts as dropped until it is passed on, because the process may end first.
      this.#held.push([from, body, transport.markDropped(NOT_SET_UP, event)]);
    else if (isPeer || this.#isFirstCopy(`${from} ${String(body['msg_id'])}`)) {
      if (event !== undefined) transport.markDropped(undefined, event);
      this.#write(
        `${(body[LINE] as string | undefined) ?? JSON.stringify({ src: from, dest: name, body })}\n`,
      );
    } else transport.markDropped(DUPLICATE_REQUEST, event);
  }

  /** A node need not recognize a copy of a client's request. */
  #isFirstCopy(id: string): boolean {
    const delivered = this.#getShared(DELIVERED);
    return delivered.size < delivered.add(id).size;
  }

  #getShared<Item>(key: ContextKey<Set<Item>>): Set<Item> {
    const { context } = IncarnationEnv.hostOf(this.#node.env).simulation;
    return context.getOrCreate(key, () => new Set());
  }

  #listen(hears: 'peers' | 'all'): void {
    this.#hears = hears;
    for (const held of this.#held.splice(0)) this.receive(...held);
  }

  async #setUp(): Promise<void> {
    const { name, servers } = this.#context;
    await this.#call('init', { node_id: name, node_ids: servers });
    if (this.#options.workload === 'broadcast')
      await this.#call('topology', { topology: createGrid(servers) });
    this.#listen('all');
  }

  get isSetUp(): boolean {
    return this.#hears === 'all';
  }

  /** Writes a request to the node without the network, and resolves to the reply. */
  request(body: Body): Promise<Body> {
    const replied = new Promise<Body>((resolve) => this.#waiting.set(body['msg_id'], resolve));
    this.#write(`${JSON.stringify({ src: SETUP_CLIENT, dest: this.#node.env.name, body })}\n`);
    return replied;
  }

  async #call(type: string, fields: Body): Promise<void> {
    const node: AdapterNode = this.#node;
    const body = { type, msg_id: this.#waiting.size + 1, ...fields };
    const replied = this.request(body);
    const isLate = (await node.within(SETUP_TIMEOUT_MS, replied)) === TIMED_OUT;
    const hasWorked = (): boolean => this.#getShared(ANSWERED).has(`${type}_ok`);
    // A fault can hold up or break one start. If no start has succeeded, the program is wrong.
    const fix = `Write a line to stdout whose body has "type": "${type}_ok" and "in_reply_to": ${body.msg_id}`;
    if (isLate && !hasWorked()) node.reject(`it did not reply to \`${type}\` in 10 s`, fix);
    const reply = await replied;
    if (reply['type'] !== `${type}_ok`) {
      const problem = `it replied to \`${type}\` with ${JSON.stringify(reply)}`;
      if (!hasWorked()) node.reject(problem, fix);
      node.env.tell?.(() => fact`gets no requests, because ${problem}`);
      await new Promise(() => undefined);
    }
  }

  #readHint(line: string): void {
    const hint = LEADER_HINT.exec(line);
    if (hint !== null) this.#context.lead(hint[1] === undefined ? null : Number(hint[1]));
  }

  #route(line: string): void {
    const { name, servers, send } = this.#context;
    const message = this.#parse(line);
    if ('problem' in message) {
      reportMistake(this.#node, name, message);
      return;
    }
    const { src, dest, body } = message;
    const fields = isMapping(body) ? body : {};
    if (dest === SETUP_CLIENT) {
      const resolve = this.#waiting.get(fields['in_reply_to']);
      // At once, because the next line may follow in the same event.
      if (resolve !== undefined) this.#getShared(ANSWERED).add(fields['type']);
      resolve?.(fields);
      return;
    }
    // A node forwards a request by keeping its `src`.
    const isPlain = src === name && isMapping(body) && !INEXACT.test(line);
    send(dest, isPlain ? body : { ...fields, [LINE]: line });
    if (this.#hears === 'none' && servers.includes(dest)) this.#listen('peers');
  }

  #parse(line: string): Message | Mistake {
    const node: AdapterNode = this.#node;
    let message: unknown;
    try {
      message = JSON.parse(line);
    } catch {
      return {
        kind: 'InvalidMessage',
        problem: `wrote a line to stdout that is not JSON: ${describeValue(line)}`,
        fix: 'Write one message on each line of stdout, and logs to stderr',
      };
    }
    const { src, dest, body } = isMapping(message) ? message : ({} as Body);
    if (typeof src !== 'string' || typeof dest !== 'string' || body === undefined)
      return {
        kind: 'InvalidMessage',
        problem: `wrote an incomplete message to stdout: ${describeValue(line)}`,
        fix: 'Give each message the strings `src` and `dest`, and a `body`',
      };
    // The node may be correct, so this is no failure of a run.
    if (SERVICES.includes(dest))
      node.reject(
        `it sent a message to Maelstrom's service ${dest}, which splitbrain does not provide`,
        'Keep the data in the nodes, or test this node with Maelstrom',
      );
    const { hosts } = IncarnationEnv.hostOf(node.env).simulation;
    const exists = (name: string): boolean =>
      name === SETUP_CLIENT || hosts.some((host) => host.name === name);
    if (!exists(dest))
      return {
        kind: 'UnknownDestination',
        problem: `sent ${JSON.stringify(body)} to ${describeValue(dest)}, which does not exist`,
        fix: `Send to the \`src\` of a request, or to one of the \`node_ids\` of \`init\`${/^n\d+$/.test(dest) ? ', or raise `adapter.servers`' : ''}`,
      };
    if (!exists(src))
      return {
        kind: 'UnknownSource',
        problem: `sent ${JSON.stringify(body)} in the name of ${describeValue(src)}, which does not exist`,
        fix: 'Set `src` to the `node_id` of `init`',
      };
    return { src, dest, body };
  }
}
