import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { withoutThreads, Workshop } from './cli.ts';

let shop: Workshop;
beforeEach(() => {
  shop = new Workshop(withoutThreads);
});
afterEach(() => {
  shop.remove();
});

const cli = (line: string) => shop.cli(line.split(' '));
const readJson = async (line: string) => JSON.parse((await cli(`${line} --json`)).stdout);
const between = (minS: number, maxS: number) =>
  expect.toSatisfy((us: number) => us >= minS * 1e6 && us <= maxS * 1e6);
const down = (operations: string, minS: number, maxS: number) => ({
  operations,
  durationUs: between(minS, maxS),
  overlaps: [],
});

function copyQuestion(name: string): string {
  const file = new URL(`../../benchmarks/questions/${name}.yaml`, import.meta.url);
  const text = readFileSync(file, 'utf8');
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(12);
  shop.write(`${name}.yaml`, text);
  return `${name}.yaml`;
}

it.each([
  [
    'redlock-servers-killed',
    [[{ operations: 'lock operations', status: 'available' }], [down('lock operations', 3, 4.5)]],
  ],
  ['zookeeper-holder-crash', [[down('lock operations', 3.5, 6.5)]]],
  ['2pc-coordinator-down', [[{ status: 'available' }, down('transactions', 5, 5.5)]]],
  ['store-replica-down', [[down('reads', 0, 0.5), down('writes', 2.9, 4)]]],
])('%s gives the outage of each fault', async (name, clients) => {
  const [{ impact }] = (await readJson(`run ${copyQuestion(name)}`)).runs;
  expect(impact.faults.map((fault) => fault.clients)).toMatchObject(clients);
  expect(impact.data.status).toBe('safe');
});

it('a campaign gives the median and the worst seed, also from shards and after a resume', async () => {
  const file = copyQuestion('raft-leader-cut-off');
  const fuzz = `fuzz ${file} --seeds 3 -j 0`;
  const { outages } = await readJson(fuzz);
  const writes = outages[0].clients[1];
  expect(writes).toMatchObject({ operations: 'writes', runs: 3, medianUs: between(0.15, 0.5) });
  const [{ impact }] = (await readJson(`run ${file} --seed ${writes.seed}`)).runs;
  expect(impact.faults[0].clients[1].durationUs).toBe(writes.worstUs);
  expect(await readJson(`${fuzz} --resume`)).toMatchObject({ resumedSeeds: 3, outages });
  for (const shard of [1, 2])
    shop.write(`${shard}.json`, JSON.stringify(await readJson(`${fuzz} --shard ${shard}/2`)));
  expect((await readJson('merge 1.json 2.json')).outages).toEqual(outages);
});

it('a campaign counts the runs that did not try a kind of operation', async () => {
  shop.write(
    'one-client.yaml',
    `protocol: raft
topology: { servers: 3, clients: 1 }
workload: { mix: { read: 1, write: 1 } }
duration: 3s
faults: [{ at: 1s, kind: kill, target: leader, for: 1s }]`,
  );
  const fuzz = 'fuzz one-client.yaml --seeds 5 -j 0';
  const [reads, writes] = (await readJson(fuzz)).outages[0].clients;
  expect(reads.runs + writes.runs).toBe(5);
  const { stdout } = await cli(fuzz);
  for (const { runs } of [reads, writes]) expect(stdout).toContain(` in ${5 - runs} run`);
});
