// Swarm runs in which one server's timeout is much shorter or longer than that of the others, until
// the end of the run.

import type { ConfigInput, UnevenTimer } from '../../protocols/index.ts';
import {
  expandNames,
  parseDurationUs,
  writeDuration,
  type FaultEntry,
  type RunSubject,
} from '../../scenario/index.ts';
import type { RandomStream } from '../../sim/index.ts';
import { omit } from '../../util/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { selectHints } from '../documents/suite.ts';
import { restorePins } from './pins.ts';
import { adjustLivenessBound, estimateResponseUs } from './swarm-liveness.ts';

const UNEVEN_PPM = 150_000;
/** The share of those runs in which the server ends up outside the quorum, if it can. */
const OUTSIDER_PPM = 500_000;
/** The timeout of a server that must recover differs from the usual one by up to this factor. */
const MAX_FACTOR = 8;

/**
 * Gives a share of the generated scenarios an uneven timeout, and returns the others unchanged.
 * @param configure Returns the settings with a fragment applied, or null if they cannot be changed.
 */
export function drawUnevenTimeout(
  document: ScenarioDocument,
  protocol: RunSubject,
  configure: (fragment: ConfigInput) => ConfigInput | null,
  stream: RandomStream,
): ScenarioDocument {
  const listTimers = selectHints(document, protocol)?.unevenTimers;
  if (listTimers === undefined || !stream.chance(UNEVEN_PPM)) return document;
  const servers = expandNames(document.topology.servers, 'n');
  const parsed = protocol.parseConfig(document.config ?? {}, servers.length) as never;
  const timers = listTimers(parsed, servers, estimateResponseUs(document));
  if (timers.length === 0) return document;
  const timer = stream.pick(timers);
  const server = stream.pick(timer.servers);
  const { outsiderConfig } = timer;
  const config =
    outsiderConfig !== undefined && stream.chance(OUTSIDER_PPM) ? configure(outsiderConfig) : null;
  const outsiderRun =
    config && drawOutsider({ ...document, config }, protocol, timer, server, stream);
  return outsiderRun ?? drawMember(document, timer, server, stream);
}

/** Keeps the timeout in the range that the protocol assumes, so that every check still applies. */
function drawMember(
  document: ScenarioDocument,
  { timer, servers, usualUs, minUs, maxUs = Infinity }: UnevenTimer,
  server: string,
  stream: RandomStream,
): ScenarioDocument {
  const { faults = [] } = document;
  const shortUs = 2 * Math.max(minUs, Math.ceil(usualUs / MAX_FACTOR));
  const longUs = MAX_FACTOR * usualUs;
  const isShort = stream.chance(500_000);
  if (shortUs <= usualUs && (isShort || longUs > maxUs))
    return { ...document, faults: [...faults, limitTimer([server], timer, shortUs)] };
  if (longUs > maxUs) return document;
  // If the timeout must not be shorter, it becomes the shortest when the others are longer.
  const slow = isShort && servers.length > 1 ? servers.filter((one) => one !== server) : [server];
  return {
    ...document,
    faults: [...faults, { ...limitTimer(slow, timer, longUs), atLeast: writeDuration(longUs / 2) }],
    ...extendBound(document),
  };
}

/**
 * The server soon leads, and then receives nothing from the others. They must recover while it keeps
 * campaigning (hashicorp/raft#609). Random faults could end that state, so there are none.
 * Returns null if the others need not recover alone.
 */
function drawOutsider(
  document: ScenarioDocument,
  protocol: RunSubject,
  { timer, servers: peers, usualUs }: UnevenTimer,
  server: string,
  stream: RandomStream,
): ScenarioDocument | null {
  const { quorumCore } = protocol;
  const { config = {}, topology, network, disk, duration, liveness, idle } = document;
  const stated = typeof liveness === 'string' ? { within: liveness } : (liveness ?? {});
  const { heal = 'quorum-core' } = typeof liveness === 'object' ? liveness : {};
  if (liveness === 'none' || heal !== 'quorum-core' || idle !== undefined) return null;
  const servers = expandNames(topology.servers, 'n');
  const parsed = protocol.parseConfig(config, servers.length);
  const ids = servers.map((_, id) => id);
  const healed = ids.filter((id) => servers[id] !== server);
  if (quorumCore?.suffices(parsed, ids, healed) !== true) return null;
  if ((quorumCore.excuse?.(parsed) ?? null) !== null || quorumCore.disturbed?.(parsed) === true)
    return null;
  const durationUs = parseDurationUs(duration);
  const drawn: ScenarioDocument = {
    ...omit(document, 'nemesis', 'require'),
    // The short timeout must still outlast an election.
    network: { ...network, latency: ['500us', '2ms'] },
    disk: { ...disk, sync: '500us' },
    faults: [
      limitTimer([server], timer, Math.ceil(usualUs / stream.pick([MAX_FACTOR, 2 * MAX_FACTOR]))),
      {
        id: 'receives-nothing',
        at: writeDuration(stream.between(durationUs >> 2, durationUs - (durationUs >> 2))),
        kind: 'one-way',
        from: peers.filter((one) => one !== server),
        to: server,
        mayMiss: true,
      },
    ],
    liveness: { ...stated, heal: servers.filter((one) => one !== server) },
  };
  const run = restorePins(drawn, document);
  return { ...run, ...adjustLivenessBound(run, protocol) };
}

function limitTimer(target: string[], timer: string, atMostUs: number): FaultEntry {
  const atMost = writeDuration(atMostUs);
  return { id: 'uneven', at: '0s', kind: 'limit-timer', target, timer, atMost, mayMiss: true };
}

/** The bound is a sum of waits, none of which has grown by more than `MAX_FACTOR`. */
function extendBound({ liveness }: ScenarioDocument): Pick<ScenarioDocument, 'liveness'> {
  const stated = typeof liveness === 'object' ? liveness.within : liveness;
  if (stated === undefined || stated === 'none') return {};
  const within = writeDuration(MAX_FACTOR * parseDurationUs(stated));
  return { liveness: typeof liveness === 'object' ? { ...liveness, within } : within };
}
