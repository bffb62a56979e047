import { bagWordA, bagWordB, keyOf, mixA, mixB, type Lanes } from './mix.ts';

/** Two 32-bit lanes for every renaming of the servers, one pair after the other. */
export type Fingerprints = readonly number[];

/** All that one node has been given. */
export interface Given {
  readonly fingerprints: Fingerprints;
  /** By receiver: messages since its last input. */
  readonly sent: readonly number[];
}

/**
 * The states of deterministic nodes, told by what each node has been given. A node's state is a function of its
 * inputs in their order; a message is a function of its sender's state when it was sent. So hashes of these inputs are a
 * hash of the state, whatever the node keeps in private fields, closures and suspended generators; and steps of different
 * nodes that do not depend on each other give one state in whatever order they come.
 *
 * With `symmetric`, hashes are kept under every renaming of the servers, and the smallest stands for all.
 */
export class Causality {
  readonly #nodes: number;
  readonly #renamings: readonly (readonly number[])[];
  /** By renaming: the nodes by their new names, ascending. */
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

  /** By node: nobody was given anything. */
  begin(): Given[] {
    return Array.from({ length: this.#nodes }, (_, node) => {
      // Servers begin alike but for their names.
      const fingerprints = this.#renamings.flatMap((names) => [
        mixA(0, names[node]! + 1),
        mixB(0, names[node]! + 1),
      ]);
      return { fingerprints, sent: this.#nothingSent };
    });
  }

  /** A node after something that does not come from another node. */
  input(given: Given, word: number): Given {
    const fingerprints = given.fingerprints.slice();
    for (let at = 0; at < fingerprints.length; at += 2) {
      fingerprints[at] = mixA(fingerprints[at]!, word);
      fingerprints[at + 1] = mixB(fingerprints[at + 1]!, word);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** A node after a message. */
  receive(given: Given, message: Fingerprints): Given {
    const fingerprints = given.fingerprints.slice();
    for (let at = 0; at < fingerprints.length; at += 2) {
      fingerprints[at] = mixA(fingerprints[at]!, message[at]!);
      fingerprints[at + 1] = mixB(fingerprints[at + 1]!, message[at + 1]!);
    }
    return { fingerprints, sent: this.#nothingSent };
  }

  /** What the how-many-th message of a node since its last input is told by. */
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

  /** One number for the whole: the nodes, the messages on their way (as a bag), and `rest`. */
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
      // Equal bags have equal sums.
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

/** The nodes by their new names, ascending. */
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
