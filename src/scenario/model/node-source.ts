import type { Recorder } from '../../protocols/index.ts';
import { matchesNodeName, type NodeEnv, type NodeProgram } from '../../sim/index.ts';
import { describeValue } from '../../util/index.ts';

/** Creates the program of a node. Client nodes use `record` to add operations to the history. */
export type NodeBuilder = (env: NodeEnv, record: Recorder) => NodeProgram;

/** The class of a node, or a function that creates its program. */
export type NodeSource = NodeBuilder | (new (env: NodeEnv, record: Recorder) => NodeProgram);

/** Nodes by name. `c: [Client, 2]` creates the nodes c1 and c2. */
export type NodeSources = Readonly<Record<string, NodeSource | readonly [NodeSource, number]>>;

/** Returns one builder for each node, by name, in the order of the node ids. */
export function createBuilders(nodes: NodeSources): Record<string, NodeBuilder> {
  const all: Record<string, NodeBuilder> = {};
  for (const [name, entry] of Object.entries(nodes)) {
    if (typeof entry === 'function') {
      all[name] = toBuilder(entry);
      continue;
    }
    const [source, count] = entry;
    for (let number = 1; number <= count; number += 1) all[`${name}${number}`] = toBuilder(source);
  }
  return all;
}

function toBuilder(source: NodeSource): NodeBuilder {
  const isClass = /^class\b/.test(Function.prototype.toString.call(source));
  return isClass
    ? (env, record) => new (source as new (e: NodeEnv, r: Recorder) => NodeProgram)(env, record)
    : (source as NodeBuilder);
}

/** Returns the node names in the order of the node ids. */
export function listNodeNames(nodes: NodeSources): string[] {
  return Object.keys(createBuilders(nodes));
}

/** Expands the names in `clients` to node names. @throws RangeError for an unknown name. */
export function listClientNames(nodes: NodeSources, clients: readonly string[]): string[] {
  return clients.flatMap((name) => {
    const entry = nodes[name];
    if (entry === undefined)
      throw new RangeError(
        `clients: '${name}' is not one of the nodes (${Object.keys(nodes).join(', ')})`,
      );
    return listNodeNames({ [name]: entry });
  });
}

/** @throws RangeError if no node has this name, or this name and a number. */
export function checkNodeName(call: string, names: readonly string[], name: unknown): void {
  if (typeof name === 'string' && names.some((node) => matchesNodeName(node, name))) return;
  throw new RangeError(
    `${call}: expected the name of a node (${names.join(', ')}), got ${describeValue(name)}`,
  );
}

/**
 * Returns the running programs with this name, or this name and a number: `c` matches c1, c2, ...
 */
export function findPrograms<T extends NodeProgram>(
  running: ReadonlyMap<string, NodeProgram>,
  name: string,
): T[] {
  const found: T[] = [];
  for (const [nodeName, program] of running)
    if (matchesNodeName(nodeName, name)) found.push(program as T);
  return found;
}

/** The limit on a count of clients. */
export const MAX_CLIENTS = 512;
