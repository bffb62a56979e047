import { afterAll, describe, expect, it } from 'vitest';

import { createProgram } from '../../src/cli/program.ts';
import { buildHeadline } from '../../src/page/model/headline.ts';
import { createProject, writeReport } from './project.ts';

const workshop = createProject();
afterAll(() => {
  workshop.remove();
});

const cli = (line: string) => workshop.cli(line.split(' '));
const report = (line: string) => writeReport(workshop, ...line.split(' '));
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ').trim();

describe('a history', () => {
  const writeCsv = (name: string, rows: string, head = 'client,op,key,value,start,end,status') =>
    workshop.write(`${name}.csv`, [head, ...rows.split(' '), ''].join('\n'));
  const writeRows = (name: string, rows: readonly (readonly [string, unknown])[]) =>
    workshop.write(
      `${name}.jsonl`,
      rows
        .flatMap(([f, value], process) =>
          ['invoke', 'ok'].map((type) => ({ process, type, f, value })),
        )
        .map((event) => JSON.stringify(event))
        .join('\n'),
    );
  const STALE = '1,write,x,1,100,200,ok 1,write,x,2,300,400,ok 2,read,x,1,500,600,ok';
  writeCsv('stale', STALE);
  writeCsv('renamed', STALE.replaceAll('write', 'store-it'), 'who,op,key,value,start,end,status');
  writeCsv('no-read', '1,write,x,1,100,200,ok 2,read,x,,300,400,500');
  writeCsv('timeouts', '1,write,x,1,100,,timeout 2,read,x,,300,,timeout');
  writeCsv('zero', '1,read,x,0,100,200,ok 1,write,x,1,300,400,ok 2,read,x,1,500,600,ok');
  writeRows('pairs', [
    ['write', [1, 2]],
    ['write', [3, 4]],
    ['read', [1, 2]],
  ]);
  writeRows('blind', [
    ['txn', [['w', 'x', 1]]],
    ['txn', [['w', 'x', 2]]],
  ]);
  writeRows('old-txn', [
    ['txn', [['w', 'x', 1]]],
    ['txn', [['r', 'x', null]]],
  ]);
  writeRows('ids', [
    ['generate', 1],
    ['generate', 1],
  ]);

  it.each([
    ['stale.csv', 'violated'],
    ['stale.csv --consistency sequential', 'passed'],
    ['stale.csv --consistency serializable', 'inconclusive'],
    ['-c all stale.csv', 'violated'],
    ['renamed.csv --field who=client --op store-it=write --format csv', 'violated'],
    ['no-read.csv', 'not exercised'],
    ['timeouts.csv', 'not exercised'],
    ['zero.csv', 'inconclusive'],
    ['zero.csv --initial 0 --witness', 'passed'],
    ['zero.csv --initial unknown', 'passed'],
    ['zero.csv --initial 7 --model kv', 'violated'],
    ['pairs.jsonl --independent', 'passed'],
    ['pairs.jsonl --no-independent', 'violated'],
    ['blind.jsonl', 'not exercised'],
    ['old-txn.jsonl', 'passed'],
    ['old-txn.jsonl --consistency strict-serializable', 'violated'],
    ['ids.jsonl', 'violated'],
  ])('%s: %s', async (args, badge) => {
    const terminal = await cli(`check ${args}`);
    const { head } = (await report(args)).runs[0]!;
    expect(buildHeadline(head).badge).toBe(badge);
    expect(head.outcome).toBe(['passed', 'failed', 'inconclusive'][terminal.code!]);
    expect(terminal.stdout).toContain(head.text.join('\n'));
    expect(await cli(head.reproduce.replace('npx splitbrain ', ''))).toEqual(terminal);
    const { stdout } = await cli(`check ${args} --json`);
    expect((await cli(`report ${args} --json -o report.html`)).stdout).toBe(stdout);
    const json = JSON.parse(stdout);
    const results = json.results ?? [json];
    expect(head.properties.map((one) => (one.notJudged ? 'not judged' : one.verdict))).toEqual(
      results.map(({ verdict }) => verdict),
    );
    for (const { name, verdict } of head.transactions?.levels ?? [])
      if (name === json.consistency) expect(verdict).toBe(json.verdict);
    expect(head.orders.some(({ complete }) => complete) && badge !== 'passed').toBe(false);
  });

  it("has the terminal's clients, operations, lines and times", async () => {
    const { head } = (await report('stale.csv')).runs[0]!;
    expect(head.nodes.map(({ name }) => name)).toEqual(['c1', 'c2']);
    expect(head.properties[0]!.operations).toEqual([0, 1, 2]);
    expect(head.eventLabels![head.operations[2]!.invoke]).toBe('line 4: 500');
  });

  it('lets the reader try orders from the initial value of the command', async () => {
    expect((await report('zero.csv --initial 0')).runs[0]!.head.model!.initial).toBe(0);
  });

  it('says why the reader cannot try orders from an unknown initial value', async () => {
    const { head } = (await report('zero.csv --initial unknown')).runs[0]!;
    expect(head.whyNoModel).toContain('unknown initial value');
  });

  it("leaves the library's options out of the headline", async () => {
    const { head } = (await report('zero.csv')).runs[0]!;
    expect(buildHeadline(head).summary).toMatch(/--initial unknown\.$/);
  });

  it('takes every option of `check`, which a run refuses', async () => {
    const { commands } = createProgram(() => undefined);
    const listFlags = (name: string) =>
      commands.find((one) => one.name() === name)!.options.map(({ flags }) => flags);
    expect(listFlags('report')).toEqual(expect.arrayContaining(listFlags('check')));
    for (const flag of ['--no-independent', '--json'])
      expect(await cli(`report showcase ${flag}`)).toMatchObject({
        code: 64,
        stderr: expect.stringContaining(flag),
      });
    expect((await cli('report')).code).toBe(64);
  });
});

describe('a campaign', () => {
  /** Seed 13 shows the stale read, and seed 14 does not. */
  const RAFT =
    'protocol: raft\nconfig: { reads: leaderLocal }\nduration: 1s\nworkload: default\nfaults: default\n';
  workshop.write('raft.yaml', RAFT);
  workshop.write('sound.yaml', RAFT.replace('leaderLocal', 'readIndex'));

  async function fuzz(args: string) {
    const line = `fuzz ${args} -j 0 --no-state`;
    const { stdout } = await cli(line);
    const stored = (await cli(`${line} --json`)).stdout;
    const { campaign, runs } = await report(workshop.write('fuzz.json', stored));
    return { terminal: oneLine(stdout), json: JSON.parse(stored), page: campaign!, runs };
  }

  it.each(['sound.yaml --seeds 4 --shard 2/2', 'sound.yaml --seeds 1 --require-coverage'])(
    '%s has the counts and notes of the terminal',
    async (args) => {
      const { terminal, json, page } = await fuzz(`${args} --no-shrink`);
      expect(page.verdict).toBe(json.verdict);
      expect(terminal).toContain(page.totals);
      for (const [note] of terminal.matchAll(/No run of \S+ checked \S+/g))
        expect(page.text.join()).toContain(note);
    },
  );

  it('counts the runs that are missing from a merged result', async () => {
    await fuzz('sound.yaml --seeds 2 --shard 1/2');
    workshop.write('merged.json', (await cli('merge fuzz.json --json')).stdout);
    const closing = (await cli('merge fuzz.json')).stdout.trim().split('\n').at(-1);
    expect((await report('merged.json')).campaign!.totals).toBe(closing);
  });

  it.each([
    ['sound.yaml --seeds 3..3 --swarm', '3'],
    ['sound.yaml --seeds 4 --shard 2/2', '3'],
  ])('%s shows one of its own runs', async (args, seed) => {
    const { json, page, runs } = await fuzz(args);
    const { head } = runs[0]!;
    expect([page.hasExample, head.seed]).toEqual([true, seed]);
    if (json.seeds === 1) expect(head.events).toBe(json.events);
    const replay = await cli(`${head.reproduce.replace('npx splitbrain ', '')} --json`);
    expect([replay.code === 3, JSON.parse(replay.stdout).runs[0].hash]).toEqual([false, head.hash]);
  });

  it('lists its known failures, and shows none of them as its example', async () => {
    await cli(
      'fuzz raft.yaml --seeds 13..13 -j 0 --no-state --known corpus --accept --shrink-runs 1',
    );
    const { terminal, json, page, runs } = await fuzz('raft.yaml --seeds 13..14 --known corpus');
    expect(page.lists.join()).toContain(`seed ${json.knownFailures[0].seed}`);
    expect(terminal).toContain(oneLine(page.lists.join(' ')));
    expect(runs[0]!.head.seed).toBe('14');
    expect((await fuzz('raft.yaml --seeds 13..13 --known corpus')).page.hasExample).toBe(false);
  });
});

it('draws the outages of the JSON result, under the lines of the terminal', async () => {
  const args = 'default-faults --seed 3';
  const { impact } = (await report(args)).runs[0]!.head;
  const [json] = JSON.parse((await cli(`run ${args} --json`)).stdout).runs;
  const outages = [
    ...json.impact.faults.flatMap(({ clients }) => clients),
    ...json.impact.withoutFault,
  ]
    .filter(({ status }) => status === 'unavailable')
    .map(({ startUs, durationUs }) => [startUs, startUs + durationUs]);
  expect(outages).not.toEqual([]);
  expect(impact!.outages).toEqual(outages);
  expect(oneLine((await cli(`run ${args}`)).stdout)).toContain(oneLine(impact!.text.join(' ')));
});

it('the report of a violation has the command that shrinks it', async () => {
  const { head } = (await report('figure8-bug')).runs[0]!;
  expect(head.schedule.command).toMatch(/figure8-bug .*--shrink/);
});
