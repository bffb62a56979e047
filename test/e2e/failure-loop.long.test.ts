import { afterEach, beforeEach, expect, it } from 'vitest';

import type { Workshop } from './cli.ts';
import { CAMPAIGN, createProject, KNOWN, verify, walkLoop } from './failure-loop.ts';
import { listUnprintedLines, readGuide } from './guide-output.ts';
import { SYSTEMS } from './loop-systems.ts';
import { useCliProcess } from './cli-process.ts';

const cli = useCliProcess();

let shop: Workshop;
beforeEach(() => {
  shop = createProject();
});
afterEach(() => cli.restart());

// One protocol with changed rules, one adapter and one service. The soak has the other protocols.
it.each(['raft', 'adapter', 'service'])(
  '%s: a known bug passes, a second fails, and both get fixed',
  (name) => walkLoop(cli, shop, name),
);

it('services that --set changed stay known, and are verified with their current file', async () => {
  const write = (log) =>
    shop.write(
      'mine.yaml',
      `{ name: mine, duration: 1s, faults: [], clients: { entry: ./client.mjs },
         services: { api: { entry: ./server.mjs, restart: always, env: { LOG: '${log}' } } } }`,
    );
  shop.write(
    'client.mjs',
    "export const client = async ({ http, wait }) => { await wait(100); await http.get('api', '/'); };",
  );
  shop.write(
    'server.mjs',
    `import { createServer } from 'node:http';
     createServer((_, response) => {
       response.end();
       setTimeout(() => JSON.parse(process.env.LOG), 200);
     }).listen(3000);`,
  );
  write('[');
  const command = ['fuzz', 'mine.yaml', ...CAMPAIGN, ...KNOWN, '--set', 'clients.count=2'];
  const { stdout } = await cli.run(shop, ['run', 'mine.yaml', '--set', 'clients.count=2']);
  const [, replay] = /npx splitbrain (replay .*)/.exec(stdout);
  expect(await cli.run(shop, replay.split(' '))).toMatchObject({ code: 1 });
  expect(await cli.run(shop, [...command, '--accept'])).toMatchObject({ code: 0 });
  expect(await cli.run(shop, command)).toMatchObject({ code: 0 });
  write('[]');
  await cli.restart();
  expect(await verify(cli, shop, '--update')).toEqual([0, 'fixed']);
  const { entries } = JSON.parse(
    (await cli.run(shop, ['corpus', 'verify', '--json', '--effort', '2'])).stdout,
  );
  expect(entries[0].tried.timing + entries[0].tried.seed).toBe(24);
  write('{');
  await cli.restart();
  expect(await verify(cli, shop)).toEqual([1, 'still failing']);
});

it('an accepted crash does not pass a campaign in which no request succeeds', async () => {
  const files = SYSTEMS.service.write(false, false);
  shop.write('server.mjs', files['server.mjs']);
  shop.write(
    'system.mjs',
    files['system.mjs'].replace('wait(200)', "wait(200).then(() => JSON.parse(''))"),
  );
  expect(
    await cli.run(shop, ['fuzz', 'system.mjs', ...CAMPAIGN, ...KNOWN, '--accept']),
  ).toMatchObject({
    code: 2,
  });
});

it('the debugging guide walks the loop with the exit codes and the output that it states', async () => {
  const page = readGuide('debugging.md');
  const [, scenario] = /```yaml\n([^]*?)```/.exec(page);
  const steps = [...page.matchAll(/^npx splitbrain (.*?) +# exits with (\d)/gm)];
  expect(steps.length).toBeGreaterThan(5);
  const [fix, accept] = [page.indexOf('`reads: readIndex`'), page.indexOf('## Accept a failure')];
  let printed = '';
  for (const { 1: command, 2: code, index } of steps) {
    const isFixed = index > fix && index < accept;
    shop.write('reads.yaml', isFixed ? scenario.replace('leaderLocal', 'readIndex') : scenario);
    const result = await shop.cli(command.replace(/^fuzz/, '$& -j 0').split(' '));
    expect(result.code, command + result.stdout + result.stderr).toBe(Number(code));
    printed += result.stdout;
  }
  expect(listUnprintedLines(page, printed)).toEqual([]);
});
