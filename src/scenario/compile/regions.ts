// Regions are named groups of nodes. Links and faults may name one in place of its nodes.

import { GROUP_ROLES, GROUP_SETS, TARGET_KEYWORDS } from '../../sim/index.ts';
import { suggest } from '../../util/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import type { ProtocolRoles } from './protocol-roles.ts';

/** The nodes of each region. Every node is in exactly one, unless there are no regions. */
export type Regions = ReadonlyMap<string, readonly string[]>;

const PATH = ['network', 'regions'] as const;

/** Places the nodes. The clients that no region lists are dealt to the regions in turn. */
export function compileRegions(
  { regions: entry = {} }: NonNullable<ScenarioFile['network']>,
  { servers, clients }: Readonly<Record<'servers' | 'clients', readonly string[]>>,
  { fixed, moving }: ProtocolRoles,
  problems: Problems,
): Regions {
  const nodes = [...servers, ...clients];
  const roles = [...Object.keys(fixed), ...moving, ...GROUP_ROLES, ...GROUP_SETS];
  const regions = new Map<string, string[]>();
  const homes = new Map<string, string>();
  for (const [region, members] of Object.entries(entry)) {
    if ([...nodes, ...roles, ...TARGET_KEYWORDS].includes(region))
      problems.add([...PATH, region], `"${region}" already selects nodes`, 'rename this region');
    for (const [index, name] of members.entries()) {
      const [path, home] = [[...PATH, region, index], homes.get(name)];
      if (!nodes.includes(name)) problems.add(path, `unknown node "${name}"`, suggest(name, nodes));
      else if (home !== undefined)
        problems.add(path, `${name} is already in ${home}`, 'keep it in one region');
      homes.set(name, region);
    }
    regions.set(region, [...members]);
  }
  if (regions.size === 0) return regions;
  const homeless = servers.filter((name) => !homes.has(name));
  if (homeless.length > 0)
    problems.add(PATH, `no region has ${homeless.join(', ')}`, 'add every server to a region');
  const lists = [...regions.values()];
  for (const [index, client] of clients.filter((name) => !homes.has(name)).entries())
    lists[index % lists.length]!.push(client);
  return regions;
}

export function findRegion(regions: Regions, node: string): string | undefined {
  return regions.keys().find((region) => regions.get(region)!.includes(node));
}
