import { PROTOCOL_LOADERS } from '../../protocols/catalogue.ts';
import type { ProtocolDefinition } from '../../protocols/index.ts';
import { AmbientGuard } from '../../sim/index.ts';

// Reading a value loads that protocol, so a run must neither spread this object nor list its values.
const all: Record<string, ProtocolDefinition> = {};
for (const [name, load] of Object.entries(PROTOCOL_LOADERS))
  Object.defineProperty(all, name, {
    get: () => AmbientGuard.runUnguarded(load),
    enumerable: true,
  });

/** The bundled protocols, by the name that a scenario uses. */
export const PROTOCOLS: Readonly<Record<string, ProtocolDefinition>> = all;

/** The source file of each user-defined protocol, by protocol name. */
const files = new Map<string, string>();

/** Registers a user-defined protocol in this thread. Returns false if its name is taken. */
export function addProtocol(protocol: ProtocolDefinition, file: string): boolean {
  if (Object.hasOwn(all, protocol.name)) return false;
  all[protocol.name] = protocol;
  files.set(protocol.name, file);
  return true;
}

export function removeUserProtocols(): void {
  for (const name of files.keys()) Reflect.deleteProperty(all, name);
  files.clear();
}

/** Returns true for an unmodified built-in protocol. */
export function isBuiltIn(protocol: ProtocolDefinition): boolean {
  return PROTOCOLS[protocol.name] === protocol && !files.has(protocol.name);
}

/** Returns true for a built-in protocol, and for a copy or an extension of one. */
export function isBasedOnBuiltIn({
  name,
  basedOn,
}: Pick<ProtocolDefinition, 'name' | 'basedOn'>): boolean {
  return Object.hasOwn(PROTOCOL_LOADERS, basedOn ?? name);
}

/** Returns the file that a protocol was loaded from, or null for a built-in one. */
export function getProtocolFile(name: string): string | null {
  return files.get(name) ?? null;
}

/** Absolute paths of the scenario files whose `protocolFile` leads to the code that is loaded. */
const selfContained = new Set<string>();

export function markSelfContained(scenarioFile: string): void {
  selfContained.add(scenarioFile);
}

/** Returns true if a command can find the scenario file's protocol without `--protocol`. */
export function isSelfContained(scenarioFile: string): boolean {
  return selfContained.has(scenarioFile);
}
