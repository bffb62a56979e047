// `npm run bench -- NAME [arguments]`
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The program of each benchmark, and what it measures. */
const BENCHMARKS = {
  bugs: ['runner/main.mjs', 'how soon fuzz finds public bugs'],
  compare: ['speed/compare.mjs', 'CPU time and memory against a commit'],
  designs: ['designs/main.mjs', 'the exit codes of safe and unsafe settings'],
  mutants: ['mutants/main.mjs', 'which mutants the standard suites find'],
  power: ['power/main.mjs', "which of a fixed sample of bugs the project's own tests catch"],
  races: ['races/main.mjs', 'which races fuzz finds'],
  report: ['../test/browser/figures.mjs', 'the size and speed of large HTML reports'],
  searches: ['searches/main.mjs', 'systematic searches that take hours'],
  sizes: ['sizes/main.mjs', 'time and memory of each command on two sizes'],
  'small-runs': ['small-runs/main.mjs', 'speed and memory of the systematic search'],
  speed: ['speed/main.mjs', 'fuzz against real Node.js'],
};

const [name, ...args] = process.argv.slice(2);
if (Object.hasOwn(BENCHMARKS, name)) {
  const program = join(import.meta.dirname, BENCHMARKS[name][0]);
  process.exitCode =
    spawnSync(process.execPath, [program, ...args], { stdio: 'inherit' }).status ?? 1;
} else {
  if (name !== undefined) console.error(`error: no benchmark is named ${name}.`);
  console.error('Usage: npm run bench -- NAME [arguments]');
  for (const [one, [, purpose]] of Object.entries(BENCHMARKS))
    console.error(`  ${one.padEnd(12)}${purpose}`);
  process.exitCode = 64;
}
