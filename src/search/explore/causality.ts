import { bagWordA, bagWordB, keyOf, mixA, mixB, type Lanes } from './mix.ts';

/** A flat list with two 32-bit hashes for each permutation of the servers. */
export type Fingerprints = readonly number[];

/** A hash of all the inputs that one node has received. */
export interface Given {
  readonly fingerprints: Fingerprints;
  /** The number of messages sent to each receiver since the node's last input. */
  readonly sent: readonly number[];
}

/**
 * Identifies the states of deterministic nodes by their inputs. A node's state is a function of its
 * input sequence, and a message is a function of its sender's state. Hashing the inputs therefore
 * covers private fields, closures and suspended generators. Independent steps of different nodes
 * give the same hash in any order.
 *
 * With `symmetric`, a hash is kept for each permutation of the servers, and the smallest is the
 * canonical one.
 */
export class Causality {
  readonly #nodes: number;
  readonly #renamings: readonly (readonly number[])[];
  /** For each permutation, its inverse. */
  readonly #orders: readonly (readonly number[])[];
  readonly #nothingSent: readonly number[];

  constructor(nodes: number, servers: number, symmetric: boolean) {
    this.#nodes = nodes;
    const renamed = symmetric ? permutations(servers) : [Array.from({ length: servers }, same)];
    this.#renamings = renamed.map((servers_) => [
      ...servers_,
      ...Array.from({ length: nodes - servers }, (_, index) => servers + index),
    ]);
    this.#orders = this.#renamings.map(inOrderOf);
    this.#nothingSent = Array.from({ length: nodes }, () => 0);
  }

  /** Returns each node's initial hash, before any input. */
  begin(): Given[] {
    return Array.from({ length: this.#nodes }, (_, node) => {
      // Initially, servers differ only in their names.
      const fingerprints = this.#renamings.flatMap((names) => [
        mixA(0, names[node]! + 1),
        mixB(0, names[node]! + 1),
      ]);
      return { fingerprints, sent: this.#nothingSent };
    });
  }

  /** Returns a node's hash after an input that is not a message. */
  input(given: Given, word: number): Given {
    const fingerprints = given.fingerprints.slice();
    for (let at = 0; at < fingerprints.length; at += 2) {
      fingerprints[at] = mixA(fingerprints[at]!, word);
      fingerprints[at + 1] = mixB(fingerprints[at + 1]!, word);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** Returns a node's hash after it receives a message. */
  receive(given: Given, message: Fingerprints): Given {
    const fingerprints = given.fingerprints.slice();
    for (let at = 0; at < fingerprints.length; at += 2) {
      fingerprints[at] = mixA(fingerprints[at]!, message[at]!);
      fingerprints[at + 1] = mixB(fingerprints[at + 1]!, message[at + 1]!);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** Returns the hash of the `ordinal`-th message that a node sent to `to` since its last input. */
  fingerprintsOf(sender: Given, from: number, to: number, ordinal: number): Fingerprints {
    const fingerprints = sender.fingerprints.slice();
    for (let at = 0; at < fingerprints.length; at += 2) {
      const names = this.#renamings[at >> 1]!;
      const link = ((names[from]! + 1) << 16) | (names[to]! + 1);
      fingerprints[at] = mixA(mixA(fingerprints[at]!, link), ordinal);
      fingerprints[at + 1] = mixB(mixB(fingerprints[at + 1]!, link), ordinal);
    }
    return fingerprints;
  }

  /** Combines the nodes, the multiset of messages in flight, and `rest` into one key. */
  key(
    nodes: readonly Given[],
    onTheirWay: readonly { readonly fingerprints: Fingerprints }[],
    rest: Lanes,
  ): number {
    let least = Infinity;
    for (let renaming = 0; renaming < this.#orders.length; renaming += 1) {
      const at = 2 * renaming;
      let a = 0x2545f491;
      let b = 0x6c078965;
      for (const node of this.#orders[renaming]!) {
        const { fingerprints } = nodes[node]!;
        a = mixA(a, fingerprints[at]!);
        b = mixB(b, fingerprints[at + 1]!);
      }
      // A sum does not depend on order, so equal multisets have equal hashes.
      let bagA = 0;
      let bagB = 0;
      for (const { fingerprints } of onTheirWay) {
        bagA = (bagA + bagWordA(fingerprints[at]!)) | 0;
        bagB = (bagB + bagWordB(fingerprints[at + 1]!)) | 0;
      }
      const key = keyOf({ a: mixA(mixA(a, bagA), rest.a), b: mixB(mixB(b, bagB), rest.b) });
      least = Math.min(least, key);
    }
    return least;
  }
}

/** Inverts a permutation. */
function inOrderOf(names: readonly number[]): number[] {
  const order: number[] = [];
  for (const [node, name] of names.entries()) order[name] = node;
  return order;
}

function same(_: unknown, index: number): number {
  return index;
}

function permutations(count: number): number[][] {
  if (count === 0) return [[]];
  return permutations(count - 1).flatMap((shorter) =>
    Array.from({ length: count }, (_, place) => [
      ...shorter.slice(0, place),
      count - 1,
      ...shorter.slice(place),
    ]),
  );
}
