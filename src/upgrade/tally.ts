// The tally inside a campaign's state and result.

import { mapValues } from '../util/index.ts';
import {
  asMapping,
  changeFields,
  ifMapping,
  inFields,
  inItems,
  inValues,
  rename,
  renameKeys,
  withDefaults,
  type Data,
} from './data.ts';
import { renameFailure, upgradeBucket } from './failure.ts';

const VERDICTS = ['holds', 'violated', 'inconclusive', 'vacuous'];

export function upgradeTally(old: Data): Data {
  const buckets = inValues(ifMapping(upgradeBucket));
  const faultKinds = inItems(rename);
  const tally = changeFields(old, {
    faults: renameKeys,
    verdicts: (all) => renameKeys(inValues(ifMapping(separateSkipped))(all)),
    figures: renameKeys,
    aspects: renameKeys,
    skips: inValues(renameKeys),
    exemptions: (all) => renameKeys(inValues(ifMapping(renameFailure))(all)),
    undecided: inItems(inFields({ name: rename })),
    outages: inValues(inFields({ action: inFields({ kind: rename }) })),
    buckets,
    alsoViolated: buckets,
    known: buckets,
    experiments: inValues(inValues(ifMapping((check) => withDefaults(check, { routes: {} })))),
    smallRuns: inValues(
      ifMapping((search) =>
        changeFields(withDefaults(search, { coveredFaults: [], unenumeratedFaults: [] }), {
          coveredFaults: faultKinds,
          omittedFaults: faultKinds,
        }),
      ),
    ),
  });
  return { ...renameHandlers(tally), ...countScenarios(old), ...addGoalChances(old) };
}

export function hasOldHandlers({ tally }: Data): boolean {
  return 'errorHandlers' in asMapping(tally);
}

/** Upgrades the `tally` of a result or a line of a state, whose version did not change with it. */
export function upgradeHandlers(data: Data): Data {
  return hasOldHandlers(data) ? changeFields(data, { tally: ifMapping(renameHandlers) }) : data;
}

/** Releases up to 0.6.0 counted only error handlers. */
function renameHandlers(tally: Data): Data {
  const { errorHandlers, ...others } = tally;
  if (errorHandlers === undefined) return tally;
  return { ...others, branches: inValues(inValues((runs) => ({ runs })))(errorHandlers) };
}

/** Releases up to 0.5.0 also counted the runs that skipped a property in `holds`. */
function separateSkipped({ holds, ...others }: Data): Data {
  const held = Number(holds ?? 0) - Number(others['notJudged'] ?? 0);
  return held > 0 ? { holds: held, ...others } : others;
}

/** Releases up to 0.2.0 did not count by scenario. The verdicts give only the number of runs. */
function countScenarios({ scenarios, verdicts, experiments, runs }: Data): Data {
  const counted = mapValues(asMapping(scenarios), asMapping);
  if (sum(Object.values(counted).map((counts) => counts['runs'])) === runs) return {};
  const rows = Object.entries(asMapping(verdicts)).map(([key, counts]) => {
    const [scenario = '', property = ''] = key.split('/');
    const isExperiment = property in asMapping(asMapping(experiments)[scenario]);
    return { scenario, isExperiment, runs: sum(VERDICTS.map((one) => asMapping(counts)[one])) };
  });
  for (const name of new Set(rows.map(({ scenario }) => scenario))) {
    const own = rows.filter(({ scenario }) => scenario === name);
    const ordinary = own.find(({ isExperiment }) => !isExperiment);
    const total = sum(own.map((row) => (row === ordinary || row.isExperiment ? row.runs : 0)));
    counted[name] = { runs: total, withoutDetails: total };
  }
  return { scenarios: counted };
}

/** Releases up to 0.3.0 required every goal, however few runs there were. */
function addGoalChances({ goals, goalChances }: Data): Data {
  if (goals === undefined) return {};
  const add = (counts: unknown, scenario: string): Data => ({
    ...mapValues(asMapping(counts), (runs) => ({
      applicableRuns: Math.max(1, Number(runs)),
      minRuns: 1,
    })),
    ...asMapping(asMapping(goalChances)[scenario]),
  });
  return { goalChances: mapValues(asMapping(goals), add) };
}

function sum(counts: readonly unknown[]): number {
  return counts.reduce<number>((total, count) => total + Number(count ?? 0), 0);
}
