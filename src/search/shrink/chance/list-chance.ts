// Overview: Takes chance out of a failing run. `remove-jitter.ts` tries it without the random
// settings. Where the failure needs a draw, `name-targets.ts` and `name-messages.ts` write its
// outcome into the scenario. The draws of the nodes' own code, such as timeouts, stay with the seed.

import { hasTrait } from '../../../sim/index.ts';
import type { FaultEntry } from '../../../scenario/index.ts';
import type { ScenarioDocument } from '../../documents/document.ts';

const RANDOM_SELECTOR = /^(?:random\b.*|minority|majority)$/;
const RANDOM_SHAPES: readonly string[] = ['halves', 'bridge', 'ring'];

/** Lists the settings, and the ids of the faults, whose effect depends on the seed. */
export function listChance(document: ScenarioDocument): string[] {
  const { disk = {}, faults = [] } = document;
  const isRandom = {
    network: hasRandomLinks(document),
    'disk.sync': typeof disk.sync !== 'string',
    'disk.unsynced': hasPowerLoss(document) && disk.unsynced !== 'none',
    'disk.torn': hasPowerLoss(document) && isUncertain(disk.torn),
    ties: document.ties === 'shuffled',
    workload: document.workload !== undefined,
    nemesis: document.nemesis !== undefined,
  };
  return [
    ...Object.entries(isRandom).flatMap(([key, value]) => (value ? [key] : [])),
    ...faults
      .filter((fault) => hasRandomTarget(fault) || hasRandomEffect(fault))
      .map(({ id }) => id),
  ];
}

export function hasPowerLoss({ faults = [], nemesis }: ScenarioDocument): boolean {
  return nemesis !== undefined || faults.some(({ kind }) => hasTrait(kind, 'loses-unsynced-data'));
}

export function hasRandomLinks({ network = {} }: ScenarioDocument): boolean {
  return [network, ...(network.links ?? [])].some(
    ({ latency = network.latency, loss, duplicate, reorder = '0%', burst }) =>
      typeof latency !== 'string' ||
      [loss, duplicate].some(isUncertain) ||
      reorder !== '0%' ||
      burst !== undefined,
  );
}

export function hasRandomTarget({ kind, target, from, to, groups = [] }: FaultEntry): boolean {
  const selectors = [target, from, to, ...groups.flat()];
  return (
    RANDOM_SHAPES.includes(kind) ||
    selectors.some((selector) => typeof selector === 'string' && RANDOM_SELECTOR.test(selector))
  );
}

export function hasRandomEffect(fault: FaultEntry): boolean {
  const { kind, drop, duplicate, corrupt, reorder = '0%', share, delay = '' } = fault;
  return (
    [drop, duplicate, corrupt, reorder, share].some(isUncertain) ||
    typeof delay !== 'string' ||
    (kind === 'messages' && reorder !== '0%') ||
    (kind === 'disk-damage' && fault.nth === undefined)
  );
}

function isUncertain(percent: string | undefined): boolean {
  return percent !== undefined && percent !== '0%' && percent !== '100%';
}
