import type { OperationRequest, ProtocolDefinition } from '../../protocols/kit/protocol.ts';

/** The values of operations as a history tells them: one that the operation does not take would mislead a checker. */
export function toldValues(protocol: ProtocolDefinition): (operation: OperationRequest) => unknown {
  /** Operations that were given a value that fits: they take one, and need not be looked at again. */
  const taking = new Set<string>();
  return ({ f, key, value }) => {
    if (f === 'read') return undefined;
    if (taking.has(f)) return value;
    const misfit = protocol.unfitValue?.(f, key ?? 'x', value) ?? null;
    if (misfit === null && value !== null && value !== undefined) taking.add(f);
    return misfit?.takesNone === true ? undefined : value;
  };
}
