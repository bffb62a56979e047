import type { LinkProfile } from '../../sim/index.ts';
import { suggest, type Path } from '../../util/index.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { compileLink, DEFAULT_LINK } from './network.ts';
import { findRegion, type Regions } from './regions.ts';

type NetworkEntry = NonNullable<ScenarioFile['network']>;

/** One direction of an entry of `links`. Each end is a node or a region. */
interface Direction {
  readonly from: string;
  readonly to: string;
  readonly index: number;
}

/**
 * Compiles the `network` section. A link of a node inherits the settings that it omits from the link
 * of its region, and that one from the section. The most specific links come first.
 */
export function compileNetwork(
  entry: NetworkEntry,
  nodes: readonly string[],
  regions: Regions,
  problems: Problems,
): Pick<Scenario, 'network' | 'links'> {
  const network = compileLink(entry, DEFAULT_LINK, ['network'], problems);
  const { links: entries = [] } = entry;
  const directions = entries.flatMap((link, index) =>
    listDirections(link, index, [...nodes, ...regions.keys()], problems),
  );
  const countRegions = ({ from, to }: Direction): number =>
    Number(regions.has(from)) + Number(regions.has(to));
  const ofRegions = directions.filter((one) => countRegions(one) === 2);
  checkPairs(ofRegions, regions, problems);
  const findBase = (direction: Direction): LinkProfile => {
    if (countRegions(direction) === 2) return network;
    const [from, to] = [direction.from, direction.to].map((end) => findRegion(regions, end) ?? end);
    const wider = ofRegions.find((one) => one.from === from && one.to === to);
    return wider === undefined ? network : compileLink(entries[wider.index]!, network);
  };
  const links = directions
    .toSorted((a, b) => countRegions(a) - countRegions(b))
    .map((direction) => {
      const { from, to, index } = direction;
      const isFirst = directions.find((one) => one.index === index) === direction;
      const path = ['network', 'links', index];
      return {
        from: regions.get(from) ?? [from],
        to: regions.get(to) ?? [to],
        profile: compileLink(
          entries[index]!,
          findBase(direction),
          path,
          isFirst ? problems : undefined,
        ),
      };
    });
  return { network, links };
}

/** Lists the profile of the section and of each of its links, for estimates of the slowest one. */
export function listLinkProfiles(entry: NetworkEntry): LinkProfile[] {
  const network = compileLink(entry);
  return [network, ...(entry.links ?? []).map((link) => compileLink(link, network))];
}

function listDirections(
  { from, to, between }: NonNullable<NetworkEntry['links']>[number],
  index: number,
  known: readonly string[],
  problems: Problems,
): Direction[] {
  const path = ['network', 'links', index];
  const check = (name: string, ...keys: Path): string => {
    if (!known.includes(name))
      problems.add([...path, ...keys], `unknown node "${name}"`, suggest(name, known));
    return name;
  };
  if (between === undefined && from !== undefined && to !== undefined)
    return [{ from: check(from, 'from'), to: check(to, 'to'), index }];
  if (between !== undefined && (from ?? to) === undefined) {
    const [one, other] = [check(between[0], 'between', 0), check(between[1], 'between', 1)];
    return [
      { from: one, to: other, index },
      { from: other, to: one, index },
    ];
  }
  problems.add(
    path,
    'a link needs two ends',
    'write `between: [a, b]` for both directions, or `from` and `to` for one',
  );
  return [];
}

/** A forgotten pair would get the latency inside a region, and make the design look better. */
function checkPairs(links: readonly Direction[], regions: Regions, problems: Problems): void {
  if (links.every(({ from, to }) => from === to)) return;
  const names = [...regions.keys()];
  const isLinked = (from: string, to: string): boolean =>
    links.some((link) => link.from === from && link.to === to);
  for (const [index, one] of names.entries())
    for (const other of names.slice(index + 1)) {
      if (isLinked(one, other) && isLinked(other, one)) continue;
      const [from, to] = isLinked(one, other) ? [other, one] : [one, other];
      const ends = isLinked(to, from) ? `from: ${from}, to: ${to}` : `between: [${from}, ${to}]`;
      problems.add(
        ['network', 'links'],
        `no link leads from ${from} to ${to}`,
        `add one, such as { ${ends}, latency: 40ms }`,
      );
    }
}
