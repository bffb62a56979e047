// Sorts the events of a run into kinds of step, by their messages, marks and file changes.

import { getOrCreate, hashKey } from '../../../util/index.ts';
import type { Message, NodeId } from '../../engine/env.ts';
import type { DiskChange } from '../../engine/ports.ts';
import { FileChanges } from './file-changes.ts';

/** What one node did in one event. */
export interface Step {
  /** The same for all steps with the same types of input and output. */
  readonly kind: number;
  readonly node: NodeId;
  /** The other ends of its messages. */
  readonly peers: readonly NodeId[];
  readonly sent: readonly { readonly to: NodeId; readonly type: string }[];
  readonly hasMark: boolean;
  /** Whether one of its messages came from a client, or goes to one. */
  readonly isForClient: boolean;
  /** Whether a server passed the request of a client on, or a client sent one of its own accord. */
  readonly opensWork: boolean;
  /** Whether it changed a file. An fsync alone does not count. */
  readonly changesFiles: boolean;
  /** Whether one of those changes is rare, as in a compaction. */
  readonly isHousekeeping: boolean;
}

/** Ids and numbers make no new kind of step. */
const VARIABLE_PART = /[\da-f-]{8,}|\d+/g;

export class StepWatcher {
  readonly fileChanges: FileChanges = new FileChanges();
  /** The node that last dealt with a client. */
  lastAsked: NodeId = -1;
  readonly #clients: readonly NodeId[];
  /** For each node, the client whose request it passed on last, until it replies to a client. */
  readonly #served: (NodeId | undefined)[] = [];
  readonly #hashes = new Map<string, number>();
  readonly #parts: number[] = [];
  #node: NodeId = -1;
  #peers: NodeId[] = [];
  #sent: Step['sent'][number][] = [];
  #hasMark = false;
  #changesFiles = false;
  #isHousekeeping = false;

  constructor(clients: readonly NodeId[]) {
    this.#clients = clients;
  }

  onMark(node: NodeId, name: string, detail: object): void {
    this.#hasMark = true;
    this.#add(node, this.#hash(name) ^ this.#hashFlags(detail));
  }

  onMessage(on: 'sent' | 'delivered', from: NodeId, to: NodeId, message: Message): void {
    if (message.type === 'tcp-ack') return;
    const hash = this.#hash(message.type) ^ this.#hashFlags(message);
    if (on === 'sent') this.#sent.push({ to, type: message.type });
    this.#peers.push(on === 'sent' ? to : from);
    this.#add(on === 'sent' ? from : to, on === 'sent' ? hash : ~hash);
  }

  onDiskChange(node: NodeId, change: DiskChange, file: string): void {
    const hash = Math.imul(this.#hash(change), 31) ^ this.#hash(file);
    const isSync = change === 'sync';
    const isRare = this.fileChanges.add(node, hash, isSync);
    this.#changesFiles ||= !isSync;
    this.#isHousekeeping ||= isRare && !isSync;
    this.#add(node, hash);
  }

  /** Call this at the end of each event. Returns null if no node did anything visible. */
  takeStep(): Step | null {
    if (this.#node < 0) return null;
    const [node, peers, clients] = [this.#node, this.#peers, this.#clients];
    const isForClient = peers.some((peer) => clients.includes(peer));
    const opensWork = clients.includes(node)
      ? !this.#hasMark && peers.length > 0 && peers.length === this.#sent.length
      : clients.includes(peers[0]!) && !clients.includes(peers.at(-1)!);
    // A request that overlaps another is a step of its own kind.
    const overlaps = opensWork && isForClient && (this.#served[node] ?? peers[0]) !== peers[0];
    if (isForClient) {
      this.lastAsked = node;
      this.#served[node] = opensWork ? peers[0] : undefined;
    }
    const step = {
      kind: this.#parts.reduce((sum, part) => (sum + part) >> 1, overlaps ? 1 << 20 : 0),
      node,
      peers,
      isForClient,
      opensWork,
      sent: this.#sent,
      isHousekeeping: this.#isHousekeeping,
      hasMark: this.#hasMark,
      changesFiles: this.#changesFiles,
    };
    this.#parts.length = 0;
    this.#node = -1;
    this.#peers = [];
    this.#sent = [];
    this.#hasMark = this.#changesFiles = this.#isHousekeeping = false;
    return step;
  }

  #add(node: NodeId, part: number): void {
    this.#node = node;
    if (!this.#parts.includes(part)) this.#parts.push(part);
  }

  /** A rejection is often far rarer than an acceptance of the same type, and a read differs from a write. */
  #hashFlags(fields: object): number {
    const { body = fields } = fields as { readonly body?: unknown };
    if (typeof body !== 'object' || body === null) return 0;
    let hash = 0;
    for (const name of Object.keys(body)) {
      const value: unknown = body[name as never];
      if (value === true) hash ^= this.#hash(name);
      else if (name === 'f' && typeof value === 'string') hash ^= this.#hash(value);
    }
    return hash;
  }

  #hash(text: string): number {
    return getOrCreate(this.#hashes, text, () => hashKey(text.replace(VARIABLE_PART, '')) >> 2);
  }
}
