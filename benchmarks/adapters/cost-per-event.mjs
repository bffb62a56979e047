// Compares the CPU time per event of `fuzz` on a template with that of another built checkout.
// Usage: [CI=true] node benchmarks/adapters/cost-per-event.mjs CHECKOUT [template] [seeds] [pairs]
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const [other, template = 'log', seeds = '100', pairs = '2'] = process.argv.slice(2);
const PRINT_CPU = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))`;

/** Searches the checkout's own template, in a new project. */
function measure(checkout) {
  const cwd = mkdtempSync(join(tmpdir(), 'cost-per-event-'));
  try {
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(checkout, join(cwd, 'node_modules/splitbrain'));
    const bin = join(checkout, 'bin/splitbrain.js');
    execFileSync(process.execPath, [bin, 'init', '--adapter', template], { cwd });
    const target = `simulation/${template}/simulation.mjs`;
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['--import', PRINT_CPU, bin, 'fuzz', target, '--seeds', seeds, '-j', '0', '--json'],
      { cwd, encoding: 'utf8' },
    );
    if (status !== 0) throw new Error(`fuzz exited with code ${status} in ${checkout}:\n${stderr}`);
    const { user, system } = JSON.parse(stderr.trim().split('\n').at(-1));
    const { events, verified } = JSON.parse(stdout);
    const cpuUs = user + system;
    console.log(JSON.stringify({ checkout, cpuSeconds: cpuUs / 1e6, events, verified }));
    return cpuUs / events;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

for (let pair = 0; pair < Number(pairs); pair += 1) {
  const otherUs = measure(resolve(other));
  const ownUs = measure(fileURLToPath(new URL('../..', import.meta.url)));
  console.log(`ratio of CPU time per event: ${(ownUs / otherUs).toFixed(2)}`);
}
