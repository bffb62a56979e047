import { TARGET_KEYWORDS } from '../../../sim/index.ts';
import type { ComposeValue } from './compose-value.ts';

/**
 * Returns the key in `services` for each Compose service. It differs from the service's name if
 * that is not a valid node name, is reserved, or would make the names of replicas ambiguous.
 */
export function chooseKeys(replicas: ReadonlyMap<string, number>): Map<string, string> {
  const keys = new Map<string, string>();
  const taken = new Set([...replicas.keys()].map((name) => name.toLowerCase()));
  for (const [name, count] of replicas) {
    const lower = name.toLowerCase();
    const isReserved = /^(client\d*|localhost)$/.test(lower) || TARGET_KEYWORDS.includes(name);
    const isNumbered = (other: string): boolean =>
      other.startsWith(lower) && /^\d+$/.test(other.slice(lower.length));
    const isRepeated = [...keys.values()].some((other) => other.toLowerCase() === lower);
    const isAmbiguous = isRepeated || (count > 1 && [...taken].some(isNumbered));
    let key = name.replaceAll('.', '-').replace(/^(?=[^A-Za-z])/, 'service-');
    if (isReserved || isAmbiguous) key += '-service';
    while (key !== name && taken.has(key.toLowerCase())) key += '-service';
    taken.add(key.toLowerCase());
    keys.set(name, key);
  }
  return keys;
}

/** Lists the host names of a service, each with the value that defines it. */
export function listHostNames(
  name: string,
  service: ComposeValue,
): (readonly [string, ComposeValue])[] {
  const aliases = [...service.get('networks').entries().values()].flatMap((network) =>
    network.get('aliases').items(),
  );
  const written = [service.get('container_name'), service.get('hostname'), ...aliases].map(
    (value) => [value.scalar().text, value] as const,
  );
  const [hostname, domain] = ['hostname', 'domainname'].map(
    (key) => service.get(key).scalar().text,
  );
  const qualified = hostname === '' || domain === '' ? '' : `${hostname!}.${domain!}`;
  return [[name, service] as const, ...written, [qualified, service] as const].filter(
    ([host]) => /^[\w.-]*[A-Za-z_][\w.-]*$/.test(host) && host !== 'localhost',
  );
}
