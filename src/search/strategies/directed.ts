import type { BugSetup } from '../../protocols/kit/protocol.ts';
import { RandomStream } from '../../sim/engine/random.ts';
import type { ScenarioDocument, Subject } from '../documents/document.ts';
import { omit } from '../documents/omit.ts';
import { fitSetup } from './fit-setup.ts';
import { withLastingRequire } from './lasting-require.ts';
import { lastingLiveness, patientLiveness } from './swarm-liveness.ts';
import { swarmDocument } from './swarm.ts';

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
  const drawn = asWritten ? document : swarmDocument(subject, seed);
  const { servers, serverNames, config, faults, unsynced } = setup;
  // Renamed servers need their own configuration, and the document's faults cannot refer to them.
  const own = serverNames !== undefined;
  const renamed = own || servers !== undefined;
  const nemesis = setup.nemesis ?? (own && drawn.nemesis === undefined ? 'default' : undefined);
  const chosen = faults as ScenarioDocument['faults'];
  const rest = omit(
    withLastingRequire(drawn),
    'liveness',
    ...(chosen === undefined ? [] : ['nemesis' as const]),
    // Clocks and links refer to nodes by name, which the setup may have changed.
    ...(renamed ? ['clocks' as const] : []),
  );
  const directed: ScenarioDocument = {
    ...rest,
    // Use the original liveness settings. A quorum core chosen for another configuration may be
    // impossible in this one.
    ...lastingLiveness(document),
    topology: {
      // Explicit faults may name clients, so keep the original document's clients.
      ...(chosen === undefined ? drawn : document).topology,
      servers:
        serverNames === undefined ? (servers ?? document.topology.servers) : [...serverNames],
    },
    // Random features are not used, because they may conflict with the setup's features.
    config: {
      ...(own ? {} : document.config),
      ...(asWritten ? impatience(stream, subject) : {}),
      ...config,
    },
    ...(renamed ? { network: omit(drawn.network ?? {}, 'links') } : {}),
    disk: { ...drawn.disk, ...(unsynced === undefined ? {} : { unsynced }) },
    faults: chosen ?? (own ? undefined : nemesis === undefined ? drawn.faults : document.faults),
    ...(nemesis === undefined ? {} : { nemesis: nemesis }),
  };
  const protocol = protocols[document.protocol]!;
  const fitted = fitSetup(directed, config ?? {}, protocol);
  return { ...fitted, ...patientLiveness(fitted, protocol) };
}

/**
 * A short timeout causes more retries, which exposes duplicate handling. Use it only with the
 * original links, which are fast enough for it.
 */
function impatience(
  stream: RandomStream,
  { document, protocols }: Subject,
): Readonly<Record<string, unknown>> {
  const known = protocols[document.protocol]?.configKeys ?? {};
  return stream.chance(500_000) && 'attemptTimeout' in known ? { attemptTimeout: '60ms' } : {};
}
