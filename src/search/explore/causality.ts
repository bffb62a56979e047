import { mixItemA, mixItemB, toKey, mixA, mixB, type HashPair } from './mix.ts';

/** A flat list with two 32-bit hashes for each permutation of the servers. */
export type Fingerprints = readonly number[];

/** A hash of all the inputs that one node has received. */
export interface InputHash {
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
  readonly #permutations: readonly (readonly number[])[];
  /** For each permutation, its inverse. */
  readonly #inverses: readonly (readonly number[])[];
  readonly #nothingSent: readonly number[];

  constructor(nodes: number, servers: number, symmetric: boolean) {
    this.#nodes = nodes;
    const renamed = symmetric ? permutations(servers) : [Array.from({ length: servers }, getIndex)];
    this.#permutations = renamed.map((servers_) => [
      ...servers_,
      ...Array.from({ length: nodes - servers }, (_, index) => servers + index),
    ]);
    this.#inverses = this.#permutations.map(invertPermutation);
    this.#nothingSent = Array.from({ length: nodes }, () => 0);
  }

  /** Returns each node's initial hash, before any input. */
  begin(): InputHash[] {
    return Array.from({ length: this.#nodes }, (_, node) => {
      // Initially, servers differ only in their names.
      const fingerprints = this.#permutations.flatMap((names) => [
        mixA(0, names[node]! + 1),
        mixB(0, names[node]! + 1),
      ]);
      return { fingerprints, sent: this.#nothingSent };
    });
  }

  /** Returns a node's hash after an input that is not a message. */
  input(inputs: InputHash, word: number): InputHash {
    const fingerprints = inputs.fingerprints.slice();
    for (let offset = 0; offset < fingerprints.length; offset += 2) {
      fingerprints[offset] = mixA(fingerprints[offset]!, word);
      fingerprints[offset + 1] = mixB(fingerprints[offset + 1]!, word);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** Returns a node's hash after it receives a message. */
  receive(inputs: InputHash, message: Fingerprints): InputHash {
    const fingerprints = inputs.fingerprints.slice();
    for (let offset = 0; offset < fingerprints.length; offset += 2) {
      fingerprints[offset] = mixA(fingerprints[offset]!, message[offset]!);
      fingerprints[offset + 1] = mixB(fingerprints[offset + 1]!, message[offset + 1]!);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** Returns the hash of the `ordinal`-th message that a node sent to `to` since its last input. */
  fingerprintMessage(sender: InputHash, from: number, to: number, ordinal: number): Fingerprints {
    const fingerprints = sender.fingerprints.slice();
    for (let offset = 0; offset < fingerprints.length; offset += 2) {
      const names = this.#permutations[offset >> 1]!;
      const link = ((names[from]! + 1) << 16) | (names[to]! + 1);
      fingerprints[offset] = mixA(mixA(fingerprints[offset]!, link), ordinal);
      fingerprints[offset + 1] = mixB(mixB(fingerprints[offset + 1]!, link), ordinal);
    }
    return fingerprints;
  }

  /** Combines the nodes, the multiset of messages in flight, and `rest` into one key. */
  key(
    nodes: readonly InputHash[],
    inFlight: readonly { readonly fingerprints: Fingerprints }[],
    rest: HashPair,
  ): number {
    let minKey = Infinity;
    for (let permutation = 0; permutation < this.#inverses.length; permutation += 1) {
      const offset = 2 * permutation;
      let a = 0x2545f491;
      let b = 0x6c078965;
      for (const node of this.#inverses[permutation]!) {
        const { fingerprints } = nodes[node]!;
        a = mixA(a, fingerprints[offset]!);
        b = mixB(b, fingerprints[offset + 1]!);
      }
      // A sum does not depend on order, so equal multisets have equal hashes.
      let sumA = 0;
      let sumB = 0;
      for (const { fingerprints } of inFlight) {
        sumA = (sumA + mixItemA(fingerprints[offset]!)) | 0;
        sumB = (sumB + mixItemB(fingerprints[offset + 1]!)) | 0;
      }
      const key = toKey({ a: mixA(mixA(a, sumA), rest.a), b: mixB(mixB(b, sumB), rest.b) });
      minKey = Math.min(minKey, key);
    }
    return minKey;
  }
}

/** Inverts a permutation. */
function invertPermutation(names: readonly number[]): number[] {
  const order: number[] = [];
  for (const [node, name] of names.entries()) order[name] = node;
  return order;
}

function getIndex(_: unknown, index: number): number {
  return index;
}

function permutations(count: number): number[][] {
  if (count === 0) return [[]];
  return permutations(count - 1).flatMap((shorter) =>
    Array.from({ length: count }, (_, position) => [
      ...shorter.slice(0, position),
      count - 1,
      ...shorter.slice(position),
    ]),
  );
}
