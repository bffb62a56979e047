import { fact } from '../../../util/index.ts';
import type { NodeId } from '../../engine/env.ts';
import {
  bridge,
  majorityRing,
  oneWay,
  onlyLinks,
  splitGroups,
  type Cuts,
} from '../../network/partition.ts';
import {
  CLIENTS,
  defineFault,
  pickDirection,
  LEADER,
  pickLeaderOrRandomServer,
  RANDOM_SERVER,
  RANDOM_CLIENT,
  SERVERS,
  type ActiveFault,
  type FaultUndo,
  type FaultContext,
} from '../fault-definition.ts';
import { requiredKey } from '../fault-keys.ts';
import {
  getLinkedNodes,
  findNode,
  listNodesToSplit,
  resolveLinkEnd,
  resolveTarget,
  type FaultWorld,
} from '../fault-world.ts';
import { createLinkUndo, forEachLink, isAmong } from '../link-faults.ts';
import { resolveGroups } from '../partition-groups.ts';

const TARGET = requiredKey('target', 'target', 'the nodes to cut off from the other servers');
const DROPPED = ['message', 'dropped'] as const;

/**
 * Faults that cut links. Messages that are sent on a cut link, or are in flight on it, are dropped.
 */
export const PARTITIONS = {
  partition: defineFault({
    description: 'nodes in different groups cannot communicate',
    on: 'links',
    keys: {
      groups: requiredKey(
        'groups',
        'groups',
        'two or more groups of nodes, roles (leader, holder, ...), majority, minority or rest; a node that is in no group can reach every node',
      ),
    },
    traits: ['splits-servers'],
    begin: ({ groups }, context) => {
      const { world, stream, details } = context;
      const ids = resolveGroups(world, groups, stream, (obstacle) => {
        details.obstacle = obstacle;
      });
      const names = ids.map((group) => group.map((node) => world.simulation.nameOf(node)));
      if (names.length > 0 && names.join('|') !== groups.join('|')) details.groups = names;
      return cut(context, splitGroups(ids), ids.flat());
    },
    format: ({ groups }) => fact`partition ${groups}`,
    describePast: ({ groups }) => `partitioned ${groups}`,
    effectUnit: () => DROPPED,
  }),
  isolate: defineFault({
    description:
      'the target is cut off from the other servers in both directions; clients still reach a server of a protocol or one replica of your service, but no other target',
    on: 'links',
    keys: { target: TARGET },
    traits: ['isolates'],
    begin: ({ target }, context) => {
      const targets = resolveTarget(context.world, target, context.stream);
      return cut(context, isolateFromAll(context.world, targets), targets);
    },
    format: ({ target }) => fact`isolate ${target}`,
    describePast: ({ target }) => `isolated ${target}`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      'isolate-leader': {
        description: 'the leader is cut off from the other servers; clients still reach it',
        draw: () => ({ target: LEADER }),
      },
      'isolate-one': {
        description: 'one server is cut off from the others; clients still reach it',
        draw: () => ({ target: RANDOM_SERVER }),
      },
      'isolate-client': {
        description: 'one client is cut off from all servers',
        draw: () => ({ target: RANDOM_CLIENT }),
      },
      'long-isolate-client': {
        description: 'one client is cut off for longer than a lease or a timeout',
        isLong: true,
        draw: () => ({ target: RANDOM_CLIENT }),
      },
    },
  }),
  halves: defineFault({
    description: 'the servers are partitioned into two random halves',
    on: 'links',
    keys: {},
    leastServers: 2,
    traits: ['splits-servers'],
    begin: (_, context) => {
      const order = context.stream.shuffle(getLinkedNodes(context.world));
      const half = Math.floor(order.length / 2);
      const groups = [order.slice(0, half), order.slice(half)];
      return cut(context, splitGroups(groups), groups[0]!);
    },
    format: () => fact`partition the network into two random halves`,
    describePast: (_text, _action, { targets }) =>
      `partitioned ${targets.join(', ')} from the other half`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      halves: { description: 'the servers are partitioned into two halves', draw: () => ({}) },
    },
  }),
  bridge: defineFault({
    description:
      'the servers are partitioned into two random halves, with one bridge server that reaches both',
    on: 'links',
    keys: {},
    leastServers: 3,
    traits: ['splits-servers'],
    begin: (_, context) => {
      const order = context.stream.shuffle(getLinkedNodes(context.world));
      return cut(context, bridge(order), order);
    },
    format: () => fact`partition the network into two halves with one bridge node`,
    describePast: (_text, _action, { targets }) => describeBridge(targets),
    effectUnit: () => DROPPED,
    nemesisEntries: {
      bridge: {
        description:
          'the servers are partitioned into two halves, with one bridge server that reaches both',
        draw: () => ({}),
      },
    },
  }),
  ring: defineFault({
    description: 'every server reaches a majority, but no two servers reach the same majority',
    on: 'links',
    keys: {},
    leastServers: 4,
    traits: ['overlaps-majorities'],
    begin: (_, context) => {
      const order = context.stream.shuffle(getLinkedNodes(context.world));
      return cut(context, majorityRing(order), order);
    },
    format: () => fact`partition the network into a ring of majorities`,
    describePast: (_text, _action, { targets }) =>
      `partitioned the network into a ring of majorities (${targets.join(', ')})`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      ring: { description: 'every server reaches a different majority', draw: () => ({}) },
    },
  }),
  'one-way': defineFault({
    description: 'an asymmetric partition: messages are dropped in one direction only',
    on: 'links',
    keys: {
      from: requiredKey('target', 'from', 'the senders whose messages are dropped'),
      to: requiredKey('target', 'to', 'the receivers that the messages do not reach'),
    },
    traits: ['cuts-one-way'],
    begin: (action, context) => {
      const from = resolveLinkEnd(context.world, action.from, context.stream);
      const to = resolveLinkEnd(context.world, action.to, context.stream);
      const others = to.filter((node) => !from.includes(node));
      return cut(context, oneWay(from, others), from);
    },
    format: ({ from, to }) => fact`block messages from ${from} to ${to} (one way)`,
    describePast: ({ from, to }) => `blocked messages from ${from} to ${to} (one way)`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      'one-way': {
        description: 'messages from the leader or one server to the other servers are dropped',
        draw: (stream) => ({ from: pickLeaderOrRandomServer(stream), to: SERVERS }),
      },
      'one-way-clients': {
        description: 'messages between one server and all clients are dropped in one direction',
        draw: (stream) => pickDirection(RANDOM_SERVER, CLIENTS, stream),
      },
    },
  }),
  links: defineFault({
    description: 'all links between servers are cut except the listed ones',
    on: 'links',
    keys: {
      links: requiredKey(
        'links',
        'kept',
        'the pairs of nodes that can still communicate, in both directions',
      ),
    },
    begin: ({ kept }, context) => {
      const { world } = context;
      const pairs = kept.map(([a, b]) => [findNode(world, a), findNode(world, b)] as const);
      return cut(context, onlyLinks(getLinkedNodes(world), pairs), getLinkedNodes(world));
    },
    format: ({ links }) => fact`cut all links except ${links}`,
    describePast: ({ links }) => `cut all links except ${links}`,
    effectUnit: () => DROPPED,
  }),
  flapping: defineFault({
    description: 'the target is repeatedly cut off and reconnected',
    on: 'links',
    keys: {
      target: TARGET,
      cut: requiredKey('duration', 'cutUs', 'the duration of each disconnection'),
      healed: requiredKey('duration', 'healedUs', 'the time between disconnections'),
    },
    begin: flap,
    format: ({ target, cut, healed }) =>
      fact`repeatedly isolate ${target} (${cut} off, ${healed} on)`,
    describePast: ({ target, cut, healed }) =>
      `repeatedly isolated ${target} (${cut} off, ${healed} on)`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      flapping: {
        description: 'the leader or one server is repeatedly cut off and reconnected',
        draw: (stream) => ({
          target: pickLeaderOrRandomServer(stream),
          cutUs: stream.between(20_000, 200_000),
          healedUs: stream.between(20_000, 200_000),
        }),
      },
    },
  }),
};

/** `order` is the shuffled node list that was passed to `bridge()`. */
function describeBridge(order: readonly string[]): string {
  const middle = Math.floor(order.length / 2);
  const [remaining, right] = [order.slice(0, middle), order.slice(middle + 1)];
  return `partitioned {${remaining.join(' ')}} | {${right.join(' ')}} with ${order[middle]!} as a bridge`;
}

/** Cuts the links until the fault ends. */
function cut(context: FaultContext, links: Cuts, targets: readonly NodeId[]): ActiveFault {
  const { end, endAmong } = cutAll(context, links);
  return { targets, links, end, endAmong };
}

function cutAll({ world, effect }: FaultContext, links: Cuts): FaultUndo {
  forEachLink(links, (from, to) => {
    world.network.cut(from, to, effect);
  });
  return createLinkUndo(links, (from, to) => {
    world.network.uncut(from, to, effect);
  });
}

function isolateFromAll(world: FaultWorld, targets: readonly NodeId[]): Cuts {
  const all = listNodesToSplit(world, targets);
  return splitGroups([targets, all.filter((node) => !targets.includes(node))]);
}

function flap(
  action: {
    readonly target: Parameters<typeof resolveTarget>[1];
    readonly cutUs: number;
    readonly healedUs: number;
  },
  context: FaultContext,
): ActiveFault {
  const { simulation } = context.world;
  const targets = resolveTarget(context.world, action.target, context.stream);
  const links = isolateFromAll(context.world, targets);
  let remaining = links;
  let cut: FaultUndo | null = cutAll(context, remaining);
  let hasEnded = false;
  const toggle = (): void => {
    if (hasEnded) return;
    if (cut === null) {
      cut = cutAll(context, remaining);
    } else {
      cut.end();
      cut = null;
    }
    const holdUs = cut === null ? action.healedUs : action.cutUs;
    simulation.control(simulation.nowUs + holdUs, 'flap', toggle);
  };
  simulation.control(simulation.nowUs + action.cutUs, 'flap', toggle);
  return {
    targets,
    links,
    end: () => {
      hasEnded = true;
      cut?.end();
    },
    endAmong: (nodes) => {
      const inside = isAmong(nodes);
      remaining = remaining.filter((link) => !inside(link));
      cut?.endAmong(nodes);
    },
  };
}
