import type { ComposeValue } from './compose-value.ts';

/** A TCP port of a container, and the port on the host that leads to it, if there is one. */
export interface PortMapping {
  readonly published: number | null;
  readonly target: number;
}

const SHORT_FORM = /^(?:(?:\[.*\]:|[\d.]*:|[\da-f]*:[\da-f:]*:)??([\d-]*):)?([\d-]+)(?:\/(\w+))?$/i;
const MAX_PORT = 65_535;

/** Reads one entry of `ports` or `expose`, which may be a range. */
export function readPortEntry(entry: ComposeValue): PortMapping[] {
  const [published = '', target = '', protocol = ''] = entry.isMapping
    ? ['published', 'target', 'protocol'].map((key) => entry.get(key).text())
    : (SHORT_FORM.exec(entry.text())?.slice(1) ?? []);
  const targets = expandRange(target, entry);
  if (protocol !== '' && protocol.toLowerCase() !== 'tcp') return [];
  if (published === '' || published === '0')
    return targets.map((port) => ({ published: null, target: port }));
  const ports = expandRange(published, entry);
  if (targets.length > 1 && ports.length !== targets.length)
    entry.reject('the two port ranges differ in length', 'make them equally long');
  return ports.map((port, at) => ({ published: port, target: targets[at] ?? targets[0]! }));
}

function expandRange(text: string, entry: ComposeValue): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from >= 1 && from <= to && to <= MAX_PORT))
    entry.reject(
      `expected ports from 1 to ${MAX_PORT}`,
      "write host:container, such as '8080:3000'",
    );
  return Array.from({ length: to - from + 1 }, (_, at) => from + at);
}
