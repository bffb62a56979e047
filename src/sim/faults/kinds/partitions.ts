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

const TARGET = needed('target', 'target', 'whom it cuts off from the other servers');

/** Faults that cut links: what is sent on one, or is on its way, is lost. */
export const PARTITIONS = {
  partition: defineFault({
    says: 'nobody in one group hears anybody in another',
    on: 'links',
    keys: { groups: needed('groups', 'groups', 'two groups or more; who is in none hears all') },
    begin: ({ groups }, site) => {
      const ids = groups.map((group) => group.map((name) => nodeNamed(site.world, name)));
      return cut(site, splitGroups(ids), ids.flat());
    },
    words: ({ groups }) => `partition ${groups}`,
  }),
  isolate: defineFault({
    says: 'the target hears no other server, and none hears it; clients reach both sides',
    on: 'links',
    keys: { target: TARGET },
    begin: ({ target }, site) => {
      const targets = resolveTarget(site.world, target, site.stream);
      return cut(site, isolateFromAll(site.world, targets), targets);
    },
    words: ({ target }) => `isolate ${target}`,
    drawn: {
      'isolate-leader': {
        says: 'the leader from the other servers; clients still reach it',
        draw: () => ({ target: LEADER }),
      },
      'isolate-one': {
        says: 'one server from the others; clients still reach it',
        draw: () => ({ target: ONE }),
      },
      'isolate-client': {
        says: 'one client from all servers',
        draw: () => ({ target: ONE_CLIENT }),
      },
    },
  }),
  halves: defineFault({
    says: 'the servers fall into two drawn halves',
    on: 'links',
    keys: {},
    leastServers: 2,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      const half = Math.floor(order.length / 2);
      const groups = [order.slice(0, half), order.slice(half)];
      return cut(site, splitGroups(groups), groups[0]!);
    },
    words: () => 'partition into two drawn halves',
    drawn: { halves: { says: 'the servers in two halves', draw: () => ({}) } },
  }),
  bridge: defineFault({
    says: 'two drawn halves, and one server that hears both',
    on: 'links',
    keys: {},
    leastServers: 3,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      return cut(site, bridge(order), order);
    },
    words: () => 'partition into two halves with one bridge',
    drawn: {
      bridge: { says: 'two halves, and one server that both reach', draw: () => ({}) },
    },
  }),
  ring: defineFault({
    says: 'every server hears a majority, no two the same one',
    on: 'links',
    keys: {},
    leastServers: 4,
    begin: (_, site) => {
      const order = site.stream.shuffle(linkedIn(site.world));
      return cut(site, majorityRing(order), order);
    },
    words: () => 'partition into a ring of majorities',
    drawn: {
      ring: { says: 'every server reaches a majority, each another one', draw: () => ({}) },
    },
  }),
  'one-way': defineFault({
    says: 'nothing from the one reaches the other; the way back works',
    on: 'links',
    keys: {
      from: needed('target', 'from', 'whose messages are lost'),
      to: needed('target', 'to', 'on the way to whom'),
    },
    begin: (action, site) => {
      const from = resolveEnd(site.world, action.from, site.stream);
      const to = resolveEnd(site.world, action.to, site.stream);
      const others = to.filter((node) => !from.includes(node));
      return cut(site, oneWay(from, others), from);
    },
    words: ({ from, to }) => `one-way partition: nothing from ${from} reaches ${to}`,
    drawn: {
      'one-way': {
        says: 'nothing from the leader, or from one server, reaches the other servers',
        draw: (stream) => ({ from: leaderOrOne(stream), to: SERVERS }),
      },
      'one-way-clients': {
        says: 'one server and all clients: nothing from the one reaches the others, in one direction',
        draw: (stream) => eitherWay(ONE, CLIENTS, stream),
      },
    },
  }),
  links: defineFault({
    says: 'only these links between servers work',
    on: 'links',
    keys: { links: needed('links', 'kept', 'pairs of nodes; each works in both directions') },
    begin: ({ kept }, site) => {
      const { world } = site;
      const pairs = kept.map(([a, b]) => [nodeNamed(world, a), nodeNamed(world, b)] as const);
      return cut(site, onlyLinks(linkedIn(world), pairs), linkedIn(world));
    },
    words: ({ links }) => `only the links ${links} work`,
  }),
  flapping: defineFault({
    says: 'the target is cut off and healed, again and again',
    on: 'links',
    keys: {
      target: TARGET,
      cut: needed('duration', 'cutUs', 'how long it is cut off each time'),
      healed: needed('duration', 'healedUs', 'how long it is healed in between'),
    },
    begin: flap,
    words: ({ target, cut, healed }) =>
      `flapping partition of ${target}: cut ${cut}, healed ${healed}`,
    drawn: {
      flapping: {
        says: 'the leader or one server is cut off and healed, again and again',
        draw: (stream) => ({
          target: leaderOrOne(stream),
          cutUs: stream.between(20_000, 200_000),
          healedUs: stream.between(20_000, 200_000),
        }),
      },
    },
  }),
};

/** Cuts all links for as long as the fault lasts. */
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

/** The target from the other servers; clients still reach both sides. */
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
