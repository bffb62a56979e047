import type { ProtocolDefinition } from '../../src/protocols/kit/protocol.ts';
import { fileOfProtocol, PROTOCOLS } from '../../src/scenario/registry.ts';

/** Without those of people's own, which stay for as long as the process does: other tests load some. */
export function shippedProtocols(): readonly ProtocolDefinition[] {
  return Object.values(PROTOCOLS).filter(({ name }) => fileOfProtocol(name) === null);
}
