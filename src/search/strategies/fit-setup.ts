import { ConfigError, type ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { nodeNames, type ScenarioDocument } from '../documents/document.ts';
import { omit } from '../documents/omit.ts';

/**
 * Resolves conflicts between a document and a bug's setup. It drops the document's options that the
 * setup rules out, and replaces operations that the setup does not support.
 */
export function fitSetup(
  document: ScenarioDocument,
  setup: Readonly<Record<string, unknown>>,
  protocol: ProtocolDefinition,
): ScenarioDocument {
  const servers = nodeNames(document.topology.servers, 'n').length;
  const { config, parsed } = dropRejectedOptions(document.config ?? {}, setup, protocol, servers);
  const fitted = { ...document, config };
  const fits = (f: string): boolean => (protocol.unfit?.(parsed, f) ?? null) === null;
  const other = protocol.operations.find(fits);
  const { workload, script } = document;
  if (other === undefined) return fitted;
  const substitute = (f: string): string => (fits(f) ? f : other);
  const mix: Record<string, number> = {};
  for (const [f, weight] of Object.entries(workload?.mix ?? {}))
    mix[substitute(f)] = (mix[substitute(f)] ?? 0) + weight;
  return {
    ...fitted,
    ...(workload === undefined ? {} : { workload: { ...workload, mix } }),
    ...(script === undefined
      ? {}
      : { script: script.map((step) => ({ ...step, do: substitute(step.do) })) }),
  };
}

/**
 * Drops the options that the protocol rejects.
 * @throws ConfigError if the error concerns an option of the setup, or a missing one.
 */
function dropRejectedOptions(
  original: Readonly<Record<string, unknown>>,
  setup: Readonly<Record<string, unknown>>,
  protocol: ProtocolDefinition,
  servers: number,
): { readonly config: Readonly<Record<string, unknown>>; readonly parsed: unknown } {
  for (let config = original; ;) {
    try {
      return { config, parsed: protocol.parseConfig(config, servers) };
    } catch (error) {
      if (!(error instanceof ConfigError) || !(error.key in config) || error.key in setup)
        throw error;
      config = omit(config, error.key);
    }
  }
}
