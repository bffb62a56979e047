import { ConfigError, type BugSetup } from '../../protocols/index.ts';
import { RandomStream } from '../../sim/index.ts';
import type { ScenarioDocument, Subject } from '../documents/document.ts';
import { omit } from '../../util/index.ts';
import { withPortableRequire } from './portable-require.ts';
import { getPortableLiveness, adjustLivenessBound } from './swarm-liveness.ts';
import { withoutSuiteTag } from '../documents/suite.ts';
import { withVariantAssumptions } from './variant-assumptions.ts';
import { swarmDocument } from './swarm.ts';
import { expandNames, toRunSubject, type RunSubject } from '../../scenario/index.ts';

/**
 * Generates a scenario with the servers, configuration and faults that a bug's setup specifies.
 * Half of the seeds also randomize the links, disks and workload, as a swarm does.
 */
export function directedDocument(
  subject: Subject,
  setup: BugSetup,
  seed: string,
): ScenarioDocument {
  const stream = new RandomStream(seed, 'campaign/directed/shape');
  const { document, protocols } = subject;
  const asWritten = stream.chance(500_000);
  const generated = asWritten ? document : swarmDocument(subject, seed);
  const { servers, serverNames, config, faults, unsynced } = setup;
  // Renamed servers need their own configuration, and the document's faults cannot refer to them.
  const hasNamedServers = serverNames !== undefined;
  const renamed = hasNamedServers || servers !== undefined;
  const nemesis =
    setup.nemesis ?? (hasNamedServers && generated.nemesis === undefined ? 'default' : undefined);
  const chosen = faults as ScenarioDocument['faults'];
  const rest = omit(
    withPortableRequire(generated),
    'liveness',
    ...(chosen === undefined ? [] : ['nemesis' as const]),
    // Clocks and links refer to nodes by name, which the setup may have changed.
    ...(renamed ? ['clocks' as const] : []),
  );
  const directed: ScenarioDocument = {
    ...rest,
    // Use the original liveness settings. A quorum core chosen for another configuration may be
    // impossible in this one.
    ...getPortableLiveness(document),
    topology: {
      // Explicit faults may name clients, so keep the original document's clients.
      ...(chosen === undefined ? generated : document).topology,
      servers:
        serverNames === undefined ? (servers ?? document.topology.servers) : [...serverNames],
    },
    // Random features are not used, because they may conflict with the setup's features.
    config: {
      ...(hasNamedServers ? {} : document.config),
      ...(asWritten ? pickShortTimeout(stream, subject) : {}),
      ...config,
    },
    ...(renamed ? { network: omit(generated.network ?? {}, 'links', 'regions') } : {}),
    disk: { ...generated.disk, ...(unsynced === undefined ? {} : { unsynced }) },
    faults:
      chosen ??
      (hasNamedServers ? undefined : nemesis === undefined ? generated.faults : document.faults),
    ...(nemesis === undefined ? {} : { nemesis }),
  };
  const protocol = toRunSubject(protocols[document.protocol]!);
  const fitted = fitSetup(directed, config ?? {}, protocol);
  // A setup may give up a guarantee, whose loss must not pass for the bug.
  const accepting = withVariantAssumptions(fitted, withoutSuiteTag(document), protocol);
  return { ...accepting, ...adjustLivenessBound(fitted, protocol) };
}

/**
 * A short timeout causes more retries, which exposes duplicate handling. Use it only with the
 * original links, which are fast enough for it.
 */
function pickShortTimeout(
  stream: RandomStream,
  { document, protocols }: Subject,
): Readonly<Record<string, unknown>> {
  const known = protocols[document.protocol]?.configKeys ?? {};
  return stream.chance(500_000) && 'attemptTimeout' in known ? { attemptTimeout: '60ms' } : {};
}

/**
 * Resolves conflicts between a document and a bug's setup. It drops the document's options that the
 * setup rules out, and replaces operations that the setup does not support.
 */
export function fitSetup(
  document: ScenarioDocument,
  setup: Readonly<Record<string, unknown>>,
  protocol: RunSubject,
): ScenarioDocument {
  const servers = expandNames(document.topology.servers, 'n').length;
  const { config, parsed } = dropRejectedOptions(document.config ?? {}, setup, protocol, servers);
  const fitted = { ...document, config };
  const fits = (f: string): boolean => (protocol.validateOperation?.(parsed, f) ?? null) === null;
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
  protocol: RunSubject,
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
