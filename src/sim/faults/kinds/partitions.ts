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
  eitherWay,
  LEADER,
  leaderOrOne,
  ONE,
  ONE_CLIENT,
  SERVERS,
  type BegunFault,
  type Ending,
  type FaultSite,
} from '../fault-definition.ts';
import { needed } from '../fault-keys.ts';
import { linkedIn, nodeNamed, resolveEnd, resolveTarget, type FaultWorld } from '../fault-world.ts';
import { endingOf, forEachLink, isAmong } from '../link-endings.ts';

const TARGET = needed('target', 'target', 'the nodes to cut off from the other servers');
const DROPPED = ['message', 'dropped'] as const;

/**
 * Faults that cut links. Messages that are sent on a cut link, or are in flight on it, are dropped.
 */
export const PARTITIONS = {
  partition: defineFault({
    says: 'nodes in different groups cannot communicate',
    on: 'links',
    keys: {
      groups: needed(
        'groups',
        'groups',
        'two or more groups of nodes; a node that is in no group can reach every node',
      ),
    },
    begin: ({ groups }, site) => {
      const ids = groups.map((group) => group.map((name) => nodeNamed(site.world, name)));
      return cut(site, splitGroups(ids), ids.flat());
    },
    words: ({ groups }) => `partition ${groups}`,
    describePast: ({ groups }) => `partitioned ${groups}`,
    effectUnit: () => DROPPED,
  }),
  isolate: defineFault({
    says: 'the target is cut off from the other servers in both directions; clients reach both sides',
    on: 'links',
    keys: { target: TARGET },
    begin: ({ target }, site) => {
      const targets = resolveTarget(site.world, target, site.stream);
      return cut(site, isolateFromAll(site.world, targets), targets);
    },
    words: ({ target }) => `isolate ${target}`,
    describePast: ({ target }) => `isolated ${target}`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      'isolate-leader': {
        says: 'the leader is cut off from the other servers; clients still reach it',
        draw: () => ({ target: LEADER }),
      },
      'isolate-one': {
        says: 'one server is cut off from the others; clients still reach it',
        draw: () => ({ target: ONE }),
      },
      'isolate-client': {
        says: 'one client is cut off from all servers',
        draw: () => ({ target: ONE_CLIENT }),
      },
    },
  }),
  halves: defineFault({
    says: 'the servers are partitioned into two random halves',
    on: 'links',
    keys: {},
    leastServers: 2,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      const half = Math.floor(order.length / 2);
      const groups = [order.slice(0, half), order.slice(half)];
      return cut(site, splitGroups(groups), groups[0]!);
    },
    words: () => 'partition the network into two random halves',
    describePast: (_text, _action, { targets }) =>
      `partitioned ${targets.join(', ')} from the other half`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      halves: { says: 'the servers are partitioned into two halves', draw: () => ({}) },
    },
  }),
  bridge: defineFault({
    says: 'the servers are partitioned into two random halves, with one bridge server that reaches both',
    on: 'links',
    keys: {},
    leastServers: 3,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      return cut(site, bridge(order), order);
    },
    words: () => 'partition the network into two halves with one bridge node',
    describePast: (_text, _action, { targets }) => describeBridge(targets),
    effectUnit: () => DROPPED,
    nemesisEntries: {
      bridge: {
        says: 'the servers are partitioned into two halves, with one bridge server that reaches both',
        draw: () => ({}),
      },
    },
  }),
  ring: defineFault({
    says: 'every server reaches a majority, but no two servers reach the same majority',
    on: 'links',
    keys: {},
    leastServers: 4,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      return cut(site, majorityRing(order), order);
    },
    words: () => 'partition the network into a ring of majorities',
    describePast: (_text, _action, { targets }) =>
      `partitioned the network into a ring of majorities (${targets.join(', ')})`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      ring: { says: 'every server reaches a different majority', draw: () => ({}) },
    },
  }),
  'one-way': defineFault({
    says: 'an asymmetric partition: messages are dropped in one direction only',
    on: 'links',
    keys: {
      from: needed('target', 'from', 'the senders whose messages are dropped'),
      to: needed('target', 'to', 'the receivers that the messages do not reach'),
    },
    begin: (action, site) => {
      const from = resolveEnd(site.world, action.from, site.stream);
      const to = resolveEnd(site.world, action.to, site.stream);
      const others = to.filter((node) => !from.includes(node));
      return cut(site, oneWay(from, others), from);
    },
    words: ({ from, to }) => `block messages from ${from} to ${to} (one way)`,
    describePast: ({ from, to }) => `blocked messages from ${from} to ${to} (one way)`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      'one-way': {
        says: 'messages from the leader or one server to the other servers are dropped',
        draw: (stream) => ({ from: leaderOrOne(stream), to: SERVERS }),
      },
      'one-way-clients': {
        says: 'messages between one server and all clients are dropped in one direction',
        draw: (stream) => eitherWay(ONE, CLIENTS, stream),
      },
    },
  }),
  links: defineFault({
    says: 'all links between servers are cut except the listed ones',
    on: 'links',
    keys: {
      links: needed(
        'links',
        'kept',
        'the pairs of nodes that can still communicate, in both directions',
      ),
    },
    begin: ({ kept }, site) => {
      const { world } = site;
      const pairs = kept.map(([a, b]) => [nodeNamed(world, a), nodeNamed(world, b)] as const);
      return cut(site, onlyLinks(linkedIn(world), pairs), linkedIn(world));
    },
    words: ({ links }) => `cut all links except ${links}`,
    describePast: ({ links }) => `cut all links except ${links}`,
    effectUnit: () => DROPPED,
  }),
  flapping: defineFault({
    says: 'the target is repeatedly cut off and reconnected',
    on: 'links',
    keys: {
      target: TARGET,
      cut: needed('duration', 'cutUs', 'the duration of each disconnection'),
      healed: needed('duration', 'healedUs', 'the time between disconnections'),
    },
    begin: flap,
    words: ({ target, cut, healed }) => `repeatedly isolate ${target} (${cut} off, ${healed} on)`,
    describePast: ({ target, cut, healed }) =>
      `repeatedly isolated ${target} (${cut} off, ${healed} on)`,
    effectUnit: () => DROPPED,
    nemesisEntries: {
      flapping: {
        says: 'the leader or one server is repeatedly cut off and reconnected',
        draw: (stream) => ({
          target: leaderOrOne(stream),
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
  const [left, right] = [order.slice(0, middle), order.slice(middle + 1)];
  return `partitioned {${left.join(' ')}} | {${right.join(' ')}} with ${order[middle]!} as a bridge`;
}

/** Cuts the links until the fault ends. */
function cut(site: FaultSite, links: Cuts, targets: readonly NodeId[]): BegunFault {
  const { end, endAmong } = cutAll(site, links);
  return { targets, links, end, endAmong };
}

function cutAll({ world, effect }: FaultSite, links: Cuts): Ending {
  forEachLink(links, (from, to) => {
    world.network.cut(from, to, effect);
  });
  return endingOf(links, (from, to) => {
    world.network.uncut(from, to, effect);
  });
}

/**
 * Returns the links between the targets and the other servers. Clients still reach both sides
 * unless a target is a client.
 */
function isolateFromAll(world: FaultWorld, targets: readonly NodeId[]): Cuts {
  const all = targets.some((node) => world.clients.includes(node))
    ? [...world.servers, ...world.clients]
    : linkedIn(world);
  return splitGroups([targets, all.filter((node) => !targets.includes(node))]);
}

function flap(
  action: {
    readonly target: Parameters<typeof resolveTarget>[1];
    readonly cutUs: number;
    readonly healedUs: number;
  },
  site: FaultSite,
): BegunFault {
  const { simulation } = site.world;
  const targets = resolveTarget(site.world, action.target, site.stream);
  const links = isolateFromAll(site.world, targets);
  let left = links;
  let cut: Ending | null = cutAll(site, left);
  let over = false;
  const turn = (): void => {
    if (over) return;
    if (cut === null) {
      cut = cutAll(site, left);
    } else {
      cut.end();
      cut = null;
    }
    const holdUs = cut === null ? action.healedUs : action.cutUs;
    simulation.control(simulation.nowUs + holdUs, 'flap', turn);
  };
  simulation.control(simulation.nowUs + action.cutUs, 'flap', turn);
  return {
    targets,
    links,
    end: () => {
      over = true;
      cut?.end();
    },
    endAmong: (nodes) => {
      const inside = isAmong(nodes);
      left = left.filter((link) => !inside(link));
      cut?.endAmong(nodes);
    },
  };
}
