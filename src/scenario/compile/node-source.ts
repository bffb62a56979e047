import type { Recorder } from '../../protocols/kit/protocol.ts';
import type { NodeEnv, NodeProgram } from '../../sim/engine/env.ts';
import { isCalled } from '../../sim/engine/node-env.ts';

/** Creates the program of a node. Client nodes use `record` to add operations to the history. */
export type NodeBuilder = (env: NodeEnv, record: Recorder) => NodeProgram;

/** Of several nodes: under `etcd` etcd1, etcd2, ... */
export type ClusterBuilder = NodeBuilder & { readonly members: number };

/** As many nodes as the options of a server say. */
export function clusterOf(
  build: NodeBuilder,
  { members = 1 }: { readonly members?: number },
): NodeBuilder | ClusterBuilder {
  return members === 1 ? build : Object.assign(build, { members });
}

/** The class of a node, or a function that creates its program. */
export type NodeSource = NodeBuilder | (new (env: NodeEnv, record: Recorder) => NodeProgram);

/** Nodes by name; `[Client, 2]` under `c` are the nodes c1 and c2. */
export type NodeSources = Readonly<Record<string, NodeSource | readonly [NodeSource, number]>>;

/** One builder for each node, in the order of their numbers. */
export function nodeBuilders(nodes: NodeSources): Record<string, NodeBuilder> {
  const all: Record<string, NodeBuilder> = {};
  for (const [name, entry] of Object.entries(nodes)) {
    if (typeof entry === 'function') {
      all[name] = builderOf(entry);
      continue;
    }
    const [source, count] = entry;
    for (let number = 1; number <= count; number += 1) all[`${name}${number}`] = builderOf(source);
  }
  return all;
}

function builderOf(source: NodeSource): NodeBuilder {
  const isClass = /^class\b/.test(Function.prototype.toString.call(source));
  return isClass
    ? (env, record) => new (source as new (e: NodeEnv, r: Recorder) => NodeProgram)(env, record)
    : (source as NodeBuilder);
}

/** The nodes' names in the order of their numbers. */
export function nodeNamesOf(nodes: NodeSources): string[] {
  return Object.keys(nodeBuilders(nodes));
}

/** The nodes of the names under `clients`. @throws RangeError when there is none of such a name. */
export function clientNamesOf(nodes: NodeSources, clients: readonly string[]): string[] {
  return clients.flatMap((name) => {
    const entry = nodes[name];
    if (entry === undefined)
      throw new RangeError(
        `clients: there is no '${name}' among the nodes (${Object.keys(nodes).join(', ')})`,
      );
    return nodeNamesOf({ [name]: entry });
  });
}

/** Those of a name, or of this name and a number: `c` means c1, c2, ... */
export function programsNamed<T extends NodeProgram>(
  running: ReadonlyMap<string, NodeProgram>,
  name: string,
): T[] {
  const found: T[] = [];
  for (const [own, program] of running) if (isCalled(own, name)) found.push(program as T);
  return found;
}
