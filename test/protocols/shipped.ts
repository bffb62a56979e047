import type { ProtocolDefinition } from '../../src/protocols/kit/protocol.ts';
import { getProtocolFile, PROTOCOLS } from '../../src/scenario/model/registry.ts';

/**
 * Returns the built-in protocols. Other tests load user-defined ones, which stay registered for the
 * rest of the process.
 */
export function shippedProtocols(): readonly ProtocolDefinition[] {
  return Object.values(PROTOCOLS).filter(({ name }) => getProtocolFile(name) === null);
}
