// Measures what a campaign that is still running retains after N and 10 N runs. Needs --expose-gc.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const [bundle, file, firstRuns] = process.argv.slice(2);
const { parseSeeds, readSubject, runCampaign } = await import(pathToFileURL(bundle).href);
const subject = readSubject(readFileSync(file, 'utf8'), file);
const controller = new AbortController();
const samples = [];

await runCampaign({
  // With its own table of protocols, a campaign stays in this thread.
  subjects: [{ ...subject, protocols: { ...subject.protocols } }],
  seeds: parseSeeds('1000000'),
  plan: { strategy: 'systematic' },
  signal: controller.signal,
  onProgress({ tally: { runs } }) {
    if (controller.signal.aborted || runs < Number(firstRuns) * 10 ** samples.length) return;
    // The second collection waits until the first has freed its array buffers.
    globalThis.gc();
    globalThis.gc();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    samples.push({ runs, bytes: heapUsed + arrayBuffers });
    if (samples.length === 2) controller.abort();
  },
});
console.log(JSON.stringify(samples));
