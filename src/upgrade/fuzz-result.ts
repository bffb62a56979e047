import {
  asList,
  asMapping,
  changeFields,
  ifMapping,
  inFields,
  inItems,
  renameKeys,
  withDefaults,
  type Data,
} from './data.ts';
import { renameFailure, upgradeBucket } from './failure.ts';
import { findOldPlan } from './old-digest.ts';
import { isRemovedStrategy } from './old-names.ts';
import { OLD_CONFIG, upgradeScenario, upgradeStoredScenario, type OwnNames } from './scenario.ts';
import { upgradeScenarioText } from './scenario-text.ts';
import { upgradeHandlers, upgradeTally } from './tally.ts';
import { readVersion } from './version.ts';

export const FUZZ_FORMAT = 'splitbrain-fuzz/2';

/** The built-in protocols no longer define any of the old names. */
const BUILT_IN: OwnNames = {
  configKeys: [...Object.values(OLD_CONFIG), 'tiers', 'balancer'],
  checksAndMetrics: [],
};

type ComputeDigest = (documents: readonly object[], plan: object) => string;

/**
 * Upgrades the output of `fuzz --json` or `merge --json`. Summaries that are computed from the
 * tally, and that no command reads, stay as they were printed.
 * @param computeDigest Computes today's digest, for a reader that compares campaigns.
 * @throws FormatError
 */
export function upgradeFuzzResult(data: unknown, computeDigest?: ComputeDigest): unknown {
  const isCurrent = readVersion(data, FUZZ_FORMAT) === 2;
  const result = isCurrent
    ? upgradeHandlers(data as Data)
    : upgradeVersion1(data as Data, computeDigest);
  const { strategy } = result;
  // As with `random`, each number was a seed.
  return isRemovedStrategy(strategy)
    ? { ...result, strategy: 'random', removedStrategy: strategy }
    : result;
}

function upgradeVersion1(old: Data, computeDigest?: ComputeDigest): Data {
  const userProtocols = new Map(
    asList(old['subjects'])
      .map(asMapping)
      .map(({ document, recorded }) => [
        asMapping(document)['protocol'],
        asMapping(recorded)['protocol'],
      ]),
  );
  const hasClients = (name: unknown): boolean =>
    asMapping(userProtocols.get(name))['asksItself'] !== true;
  const document = ifMapping((one) => {
    const { protocol, topology } = one;
    const isBuiltIn = userProtocols.get(protocol) === undefined;
    const mayBeIdle = hasClients(protocol) && asMapping(topology)['clients'] !== 0;
    return upgradeScenario(
      mayBeIdle ? upgradeStoredScenario(one) : one,
      isBuiltIn ? BUILT_IN : undefined,
    );
  });
  const upgradeSubject = (subject: Data): Data =>
    withDefaults(changeFields(subject, { document }), { recorded: { word: subject['file'] } });
  const upgradeShrunk = (entry: Data): Data =>
    withDefaults(
      changeFields(upgradeBucket(entry), {
        document,
        text: (text) => (typeof text === 'string' ? upgradeScenarioText(text, hasClients) : text),
      }),
      { document: null, text: null },
    );
  const result = changeFields(old, {
    subjects: inItems(ifMapping(upgradeSubject)),
    known: inItems(ifMapping(renameFailure)),
    buckets: inItems(ifMapping(upgradeBucket)),
    shrunk: inItems(ifMapping(upgradeShrunk)),
    coverage: inFields({ faults: renameKeys }),
    tally: ifMapping(upgradeTally),
  });
  const plan = computeDigest && findOldPlan(old);
  const documents = asList(result['subjects']).map((one) => asMapping(asMapping(one)['document']));
  return {
    ...withDefaults(result, { notRun: listOmissions(old), replacedWorkers: 0 }),
    format: FUZZ_FORMAT,
    // Without the plan, the digest still matches those of the other old shards.
    ...(plan && { digest: computeDigest(documents, { ...plan, known: result['known'] }) }),
  };
}

/** Releases up to 0.2.0 stored how a campaign ended, and the gaps of a merge, but no `notRun`. */
function listOmissions({ seedRange, ended, missing, unfinished }: Data): Data[] {
  const seeds = String(seedRange);
  const reason = `some of the seeds ${seeds} did not run: the campaign ended early (${String(ended)})`;
  return [
    ...(ended === 'complete' || ended === 'time'
      ? []
      : [{ kind: 'seed', name: seeds, reason, isIntended: ended === 'bail' }]),
    ...asList(unfinished).map((name) => ({
      kind: 'seed',
      name,
      reason: `some of the seeds of ${String(name)} did not run`,
    })),
    ...asList(missing).map((name) => ({
      kind: 'shard',
      name,
      reason: `shard ${String(name)} is missing: pass its result too`,
    })),
  ];
}
