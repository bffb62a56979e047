import { writeDuration, type FaultEntry } from '../../../scenario/index.ts';
import { createLatencySampler, RandomStream, type LatencyModel } from '../../../sim/index.ts';
import { omit } from '../../../util/index.ts';
import type { ScenarioDocument } from '../../documents/document.ts';
import type { Pass } from '../passes.ts';
import { simplifyFaults } from '../simplify.ts';
import { withRecordedTimes } from '../untangle.ts';
import { hasPowerLoss, hasRandomEffect, hasRandomLinks } from './list-chance.ts';

/** A delay that is too short to take part in a failure. */
const SMALL_DELAY_US = 1_000;
const SAMPLES = 100;
const PERCENTILES = [50, 0, 25, 75, 90];
const MAX_DAMAGED_NTH = 12;

/** Replaces each random setting with one of its possible outcomes, if the failure remains. */
export const removeJitter: Pass = (document, trials) => {
  const result = trials.recall(document)?.result;
  if (result === undefined) return document;
  const { scenario } = result;
  let current = document;
  const attempt = (candidates: readonly ScenarioDocument[]): void => {
    current = candidates.find((candidate) => trials.fails(candidate)) ?? current;
  };
  const withDisk = (disk: ScenarioDocument['disk']): ScenarioDocument => ({
    ...current,
    disk: { ...current.disk, ...disk },
  });
  // Ties are rare while the latencies vary, so their order goes first. It may decide a trigger.
  const timed = (document.faults ?? []).map((fault) => withRecordedTimes(fault, result));
  attempt([omit(current, 'ties'), { ...omit(current, 'ties'), faults: timed }]);
  if (typeof current.disk?.sync !== 'string')
    attempt(
      listSmallTimesUs(scenario.disk.syncLatency).map((us) =>
        withDisk({ sync: writeDuration(us) }),
      ),
    );
  const disk = omit(current.disk ?? {}, 'unsynced', 'torn');
  attempt(
    hasPowerLoss(current)
      ? [
          { ...current, disk: { ...disk, unsynced: 'none' } },
          ...((scenario.disk.tornPpm ?? 0) > 0
            ? [withDisk({ unsynced: 'none', torn: '100%' })]
            : []),
        ]
      : [{ ...current, disk }],
  );
  attempt(
    listSmallTimesUs(scenario.network.latency).map((us) =>
      withSteadyLinks(omit(current, 'ties'), us),
    ),
  );
  for (const key of ['loss', 'burst', 'duplicate', 'reorder'] as const)
    if (hasRandomLinks(current))
      attempt([{ ...current, network: omit(current.network ?? {}, key) }]);
  return simplifyFaults(current, trials, (fault, attemptFault) => {
    if (hasRandomEffect(fault)) listCertainFaults(fault).some(attemptFault);
  });
};

/** `fifo` stays, because the protocol may assume it, and the regions, because a fault may name one. */
export function withSteadyLinks(document: ScenarioDocument, latencyUs: number): ScenarioDocument {
  const order = document.network?.fifo === true && { fifo: true };
  const regions = document.faults?.length ? document.network?.regions : undefined;
  const network = { latency: writeDuration(latencyUs), ...order, ...(regions && { regions }) };
  return { ...document, network };
}

/** A slow network causes timeouts of its own, which distract from the bug. */
export function listSmallTimesUs(model: LatencyModel): number[] {
  const usual = listUsualTimesUs(model);
  return [...new Set([Math.min(SMALL_DELAY_US, usual[0]!), ...usual.sort((a, b) => a - b)])];
}

/** Returns round values of a distribution, the median first. */
export function listUsualTimesUs(model: LatencyModel): number[] {
  if (model.kind === 'constant') return [model.us];
  const [sample, stream] = [createLatencySampler(model), new RandomStream('1', 'shrink/latency')];
  const timesUs = Array.from({ length: SAMPLES }, () => sample(stream)).sort((a, b) => a - b);
  return [
    ...new Set(PERCENTILES.map((rank) => Math.max(1, Number(timesUs[rank]!.toPrecision(1))))),
  ];
}

export function listCertainFaults(fault: FaultEntry): FaultEntry[] {
  if (fault.kind === 'disk-damage')
    // The last record could be mistaken for a torn write, which a random choice avoids too.
    return Array.from({ length: MAX_DAMAGED_NTH - 1 }, (_, index) => ({
      ...fault,
      nth: index + 2,
    }));
  const certain = { ...fault, ...(Array.isArray(fault.delay) && { delay: fault.delay[1] }) };
  for (const key of ['drop', 'duplicate', 'corrupt', 'share'] as const)
    if ((fault[key] ?? '0%') !== '0%') certain[key] = '100%';
  return [certain];
}
