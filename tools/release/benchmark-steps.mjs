// One step for each case of the bug benchmarks. It fails if the result is worse than the one in the
// benchmark's README.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { describeLostFind, findKnownFailure, FINDS } from '../../benchmarks/races/finds.mjs';
import { listBugNames } from '../../benchmarks/runner/bugs.mjs';
import { ROOT, runScript } from './command.mjs';

const MISSED_BUGS = ['grpc-js-2090', 'grpc-js-2097'];
const KNOWN_RACE_VERDICTS = {
  'fixed/etherpad-disconnect': 'inconclusive',
  'fixed/librechat-credits': 'violated',
  'fixed/node-red-settings': 'inconclusive',
  'correct/resumable-uploads': 'inconclusive',
  'correct/webhook-deliveries': 'violated',
  'correct/wiki-revisions': 'inconclusive',
};

async function measure(log, script, ...args) {
  await runScript(log, script, ...args, '--json', `${log}.json`);
  return JSON.parse(readFileSync(`${log}.json`, 'utf8')).results;
}

export function listBugSteps() {
  return listBugNames().map((name) => ({
    name: `bugs/${name}`,
    async run(log) {
      const results = await measure(log, 'bench:bugs', name, '--profiles', 'auto');
      return checkBug(results.find(({ bug }) => bug === name));
    },
  }));
}

/** A failure of the fixed release may be a false alarm, until the manifest traces it to a cause. */
export function checkBug({ bug, found, fixed }) {
  if (found === null && !MISSED_BUGS.includes(bug)) throw new Error('the bug is no longer found');
  const { failures = [], errors = 0, divergences = 0, inconclusive = 0 } = fixed ?? {};
  const untraced = failures.find(({ explanation }) => explanation === null);
  if (untraced !== undefined)
    throw new Error(
      `trace this failure of the fixed release, in seed ${untraced.run}: ${untraced.sentence}`,
    );
  if (errors + divergences > 0)
    throw new Error(
      `the fixed release could not be checked: ${JSON.stringify({ errors, divergences })}`,
    );
  return {
    notes: [
      ...(found === null ? ['known miss'] : []),
      ...(inconclusive > 0 ? [`inconclusive runs of the fixed release: ${inconclusive}`] : []),
    ],
  };
}

export function listRaceSteps() {
  return ['buggy', 'fixed', 'correct'].flatMap((variant) =>
    readdirSync(join(ROOT, 'benchmarks/races', variant === 'correct' ? 'correct' : 'bugs'))
      .flatMap((file) => /^(.+)\.sim\.mjs$/.exec(file)?.[1] ?? [])
      .map((name) => ({
        name: `races/${variant}/${name}`,
        async run(log) {
          const results = await measure(log, 'bench:races', name, '--only', variant);
          return checkRace(results.find((result) => result.name === name));
        },
      })),
  );
}

function checkFind(result) {
  const lost = describeLostFind(result);
  if (lost !== null) throw new Error(lost);
  const known = FINDS[result.name];
  if (known === null) return { notes: [`known miss: the verdict is "${result.verdict}"`] };
  const { seed } = findKnownFailure(result);
  return seed === known.run ? {} : { notes: [`set its run in finds.json to ${seed}`] };
}

export function checkRace(result) {
  const { name, variant, verdict } = result;
  if (variant === 'buggy') return checkFind(result);
  if (verdict === 'passed') return {};
  if (verdict !== KNOWN_RACE_VERDICTS[`${variant}/${name}`])
    throw new Error(`the verdict is "${verdict}", not "passed"`);
  return { notes: [`known shortfall: the verdict is "${verdict}"`] };
}
