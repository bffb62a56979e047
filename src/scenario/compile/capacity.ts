import { mapValues, suggest, type Path } from '../../util/index.ts';
import { acceptsName, type ProtocolDefinition } from '../../protocols/index.ts';
import type { Capacity, ServiceTime } from '../../sim/index.ts';
import type { CapacityEntry, ServiceEntry, StationEntry } from '../spec/capacity-schema.ts';
import { compileLatency } from './network.ts';
import type { Problems } from '../spec/problems.ts';
import { parseDurationUs } from '../spec/units.ts';
import type { Names } from './target.ts';

/** Compiles the `capacity` section to one capacity for each server and each node that it names. */
export function compileCapacity(
  { nodes: named = {}, ...common }: CapacityEntry,
  { servers, clients, serviceNodes }: Names,
  protocol: ProtocolDefinition,
  problems: Problems,
): Readonly<Record<string, Capacity>> {
  const known = [...servers, ...clients];
  const shared = compileStation(common, ['capacity'], protocol, problems);
  const isForServers = common.service !== undefined || common.messages !== undefined;
  const [first] = Object.keys(common);
  if (first !== undefined && !isForServers && Object.keys(named).length === 0)
    problems.add(
      ['capacity'],
      'no service time is set, so this has no effect',
      'set the time to process a message: `service: 1ms`',
      first,
    );
  const capacities = new Map<string, Capacity>();
  if (isForServers) for (const name of servers) capacities.set(name, { service: null, ...shared });
  for (const [name, entry] of Object.entries(named)) {
    if (!known.includes(name))
      problems.add(['capacity', 'nodes'], `unknown node "${name}"`, suggest(name, known), name);
    if (entry === 'none') capacities.delete(name);
    else {
      const station = compileStation(entry, ['capacity', 'nodes', name], protocol, problems);
      capacities.set(name, { service: null, ...shared, ...station });
    }
  }
  const unaffected = serviceNodes.filter((name) => capacities.has(name));
  if (unaffected.length > 0)
    problems.warn(
      ['capacity'],
      `has no effect on ${unaffected.join(', ')}: it limits messages, and a service uses sockets`,
      'simulate processing time with a timer in the service',
    );
  return Object.fromEntries(capacities);
}

/** Compiles the settings that the entry has, without defaults. */
function compileStation(
  { service, messages, maxWait, ...same }: StationEntry,
  path: Path,
  { name, messageTypes }: ProtocolDefinition,
  problems: Problems,
): Partial<Capacity> {
  const compileMessage = (time: ServiceEntry, type: string): ServiceTime | null => {
    const at = [...path, 'messages'];
    if (!acceptsName(messageTypes, type))
      problems.add(at, `${name} has no message type "${type}"`, suggest(type, messageTypes), type);
    return compileServiceTime(time, [...at, type], problems);
  };
  return {
    ...(same as Partial<Capacity>),
    ...(service !== undefined && {
      service: compileServiceTime(service, [...path, 'service'], problems),
    }),
    ...(messages !== undefined && { messages: mapValues(messages, compileMessage) }),
    ...(maxWait !== undefined && { maxWaitUs: parseDurationUs(maxWait) }),
  };
}

function compileServiceTime(
  entry: ServiceEntry,
  path: Path,
  problems: Problems,
): ServiceTime | null {
  if (entry === 'none') return null;
  if (typeof entry === 'object' && 'list' in entry)
    return { kind: 'list', us: entry.list.map(parseDurationUs) };
  return compileLatency(entry, path, problems);
}
