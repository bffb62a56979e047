import {
  expandNames,
  type FaultEntry,
  type StepEntry,
  type TriggerEntry,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

/**
 * Removes a server or client from the document, along with every setting that concerns only that
 * node.
 */
export function withoutNode(document: ScenarioDocument, name: string): ScenarioDocument {
  const servers = expandNames(document.topology.servers, 'n');
  const clients = expandNames(document.topology.clients, 'c');
  const { clocks, network, script } = document;
  const server = servers.findLast((one) => one !== name);
  const redirect = (step: StepEntry): StepEntry =>
    step.choices?.server === name ? { ...step, choices: { ...step.choices, server } } : step;
  return {
    ...document,
    topology: {
      servers: toTopologyEntry(
        servers.filter((one) => one !== name),
        'n',
      ),
      clients: toTopologyEntry(
        clients.filter((one) => one !== name),
        'c',
      ),
    },
    ...(script === undefined
      ? {}
      : { script: script.filter((step) => step.client !== name).map(redirect) }),
    ...(document.faults === undefined
      ? {}
      : { faults: document.faults.flatMap((fault) => faultWithout(fault, name)) }),
    ...livenessWithout(document.liveness, name),
    ...(clocks === undefined
      ? {}
      : { clocks: Object.fromEntries(Object.entries(clocks).filter(([node]) => node !== name)) }),
    ...(network !== undefined && { network: networkWithout(network, name) }),
  };
}

type NetworkEntry = NonNullable<ScenarioDocument['network']>;

function networkWithout(network: NetworkEntry, name: string): NetworkEntry {
  const links = network.links?.filter(
    ({ from, to, between = [] }) => ![from, to, ...between].includes(name),
  );
  const regions = Object.entries(network.regions ?? {}).map(
    ([region, nodes]): [string, string[]] => [region, nodes.filter((node) => node !== name)],
  );
  return {
    ...network,
    ...(regions.length > 0 && { regions: Object.fromEntries(regions) }),
    ...(links !== undefined && { links }),
  };
}

function livenessWithout(
  liveness: ScenarioDocument['liveness'],
  name: string,
): Pick<ScenarioDocument, 'liveness'> {
  if (typeof liveness !== 'object' || typeof liveness.heal !== 'object') return {};
  const heal = liveness.heal.filter((one) => one !== name);
  const left = Object.fromEntries(
    Object.entries(liveness.left ?? {}).filter(([server]) => server !== name),
  );
  return { liveness: { ...liveness, heal, left } };
}

/** Writes `[n1, n2, n3]` as 3. */
function toTopologyEntry(names: readonly string[], prefix: string): number | string[] {
  return names.every((name, index) => name === `${prefix}${index + 1}`) ? names.length : [...names];
}

function faultWithout(fault: FaultEntry, name: string): FaultEntry[] {
  const isGone = (target: FaultEntry['target']): boolean =>
    target === name || (Array.isArray(target) && target.every((one) => one === name));
  if ([fault.target, fault.from, fault.to].some(isGone)) return [];
  if (fault.when !== undefined && mentionsNode(fault.when, name)) return [];
  const rest = (target: FaultEntry['target']): FaultEntry['target'] =>
    Array.isArray(target) ? target.filter((one) => one !== name) : target;
  const groups = fault.groups
    ?.map((group) => group.filter((one) => one !== name))
    .filter((group) => group.length > 0);
  if (groups !== undefined && groups.length < 2) return [];
  const links = fault.links?.filter((pair) => !pair.includes(name));
  return [
    {
      ...fault,
      ...(fault.target === undefined ? {} : { target: rest(fault.target) }),
      ...(fault.from === undefined ? {} : { from: rest(fault.from) }),
      ...(fault.to === undefined ? {} : { to: rest(fault.to) }),
      ...(groups === undefined ? {} : { groups }),
      ...(links === undefined ? {} : { links }),
    },
  ];
}

function mentionsNode(trigger: TriggerEntry, name: string): boolean {
  return Object.entries(trigger).some(
    ([key, value]) => ['node', 'from', 'to'].includes(key) && value === name,
  );
}
