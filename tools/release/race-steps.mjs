// One step for each variant of each service in benchmarks/races.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import {
  describeLostFind,
  findKnownFailure,
  FINDS,
  SHORTFALLS,
} from '../../benchmarks/races/finds.mjs';
import { installPackages } from '../../benchmarks/races/install.mjs';
import { ROOT, runLogged } from './command.mjs';

const RACES = 'benchmarks/races';
/** `npm run bench -- races` makes 100, which would take more than the hour. */
const CORRECT_RUNS = 8;

export function listRaceSteps() {
  return ['buggy', 'fixed', 'correct'].flatMap((variant) => {
    const folder = `${RACES}/${variant === 'correct' ? 'correct' : 'bugs'}`;
    const names = readdirSync(join(ROOT, folder)).flatMap(
      (file) => /^(.+)\.sim\.mjs$/.exec(file)?.[1] ?? [],
    );
    return names.map((name) => ({
      name: `races/${variant}/${name}`,
      run: (log) => runRace(log, name, variant),
    }));
  });
}

async function runRace(log, name, variant) {
  if (variant === 'buggy' && FINDS[name] === null)
    return { status: 'missed', notes: ['known miss, not searched'] };
  installPackages();
  const options = ['--only', variant, '--json', `${log}.json`];
  if (variant !== 'buggy') options.push('--runs', String(CORRECT_RUNS));
  await runLogged(log, [process.execPath, `${RACES}/main.mjs`, name, ...options]);
  const { results } = JSON.parse(readFileSync(`${log}.json`, 'utf8'));
  return checkRace(results.find((result) => result.name === name));
}

function checkFind(result) {
  const lost = describeLostFind(result);
  if (lost !== null) throw new Error(lost);
  const { seed } = findKnownFailure(result);
  return seed === FINDS[result.name].run ? {} : { notes: [`set its run in finds.json to ${seed}`] };
}

export function checkRace(result) {
  const { name, variant, verdict, runs, buckets } = result;
  if (runs === 0) throw new Error('the campaign made no run');
  if (variant === 'buggy') return checkFind(result);
  const known = SHORTFALLS[`${variant}/${name}`];
  const alarm = buckets.find(({ property }) => property !== known?.property);
  if (alarm !== undefined)
    throw new Error(`run ${alarm.seed} violates ${alarm.property}: ${alarm.sentence}`);
  if (verdict !== 'passed' && verdict !== known?.verdict)
    throw new Error(`the verdict is "${verdict}", not "passed"`);
  if (known === undefined) return {};
  if (verdict === 'passed') return { notes: ['remove its entry from shortfalls.json'] };
  return { status: 'missed', notes: [`${verdict}: ${known.reason}`] };
}
