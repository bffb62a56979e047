import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';

import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { Workshop } from '../../e2e/cli.ts';

const JOB = z.looseObject({
  spec: z.looseObject({
    completionMode: z.literal('Indexed'),
    completions: z.number(),
    podFailurePolicy: z.object({ rules: z.array(z.looseObject({ action: z.string() })) }),
    template: z.looseObject({
      spec: z.looseObject({
        containers: z.tuple([
          z.looseObject({
            command: z.array(z.string()),
            args: z.tuple([z.string()]),
            env: z.array(z.strictObject({ name: z.string(), value: z.string() })),
          }),
        ]),
      }),
    }),
  }),
});
const WORKFLOW = z.looseObject({
  jobs: z.record(
    z.string(),
    z.looseObject({ steps: z.array(z.looseObject({ run: z.string().optional() })) }),
  ),
});

const readGuide = (name: string): string =>
  readFileSync(new URL(`../../../docs/guides/${name}`, import.meta.url), 'utf8');
const docs = (name: string): unknown => parse(readGuide(name));

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
});
afterAll(() => {
  shop.remove();
});

describe('the Indexed Job', () => {
  it('repeats one in 20 seeds of a built-in protocol in CI, beginning with the first', async () => {
    const { stdout } = await shop.cli('fuzz vote-once --seeds 2 -j 0 --json', {
      env: { CI: 'true' },
    });
    expect(JSON.parse(stdout)).toMatchObject({ passed: 2, verified: 1 });
  });

  it('replaces an evicted pod before its exit code can fail the shard', () => {
    expect(JOB.parse(docs('kubernetes-campaign.yaml')).spec.podFailurePolicy.rules[0]).toEqual({
      action: 'Ignore',
      onPodConditions: [{ type: 'DisruptionTarget' }],
    });
  });

  it.each(['Complete', 'Failed'])('collects only finished shards of a %s Job', (condition) => {
    const steps = readGuide('kubernetes-campaign.yaml')
      .match(/(?<=^# {3}).*/gm)!
      .join('\n');
    // Shard 1 has a result from an earlier campaign, 2 succeeded, and the node of 3 is gone.
    shop.write('shard-1.json', 'stale');
    const mocks = `kubectl() {
      case "$*" in
        'get job'*) echo ${condition} ;;
        *=Succeeded*index=1) echo pod/finished ;;
        *=Succeeded*index=2) echo pod/lost ;;
        'logs pod/lost') return 1 ;;
        *=Succeeded*) ;;
        'get pods'*) echo pod/evicted ;;
        logs*) echo "$2" ;;
      esac
    }
    sleep() { exit 1; }
    npx() { ls shard-*.json; cat shard-*.json; }`;
    expect(shop.shell(`${mocks}\n${steps}`)).toMatchObject({
      code: 0,
      stdout: 'shard-2.json\npod/finished\n',
    });
  });

  it('fails with the reason if a shard cannot run', () => {
    const { completions, template } = JOB.parse(docs('kubernetes-campaign.yaml')).spec;
    const [{ command, args, env }] = template.spec.containers;
    const set = Object.fromEntries(env.map(({ name, value }) => [name, value]));
    expect(command).toEqual(['sh', '-c']);
    expect(set['SPLITBRAIN_SHARDS']).toBe(String(completions));
    const script = args[0]
      .replace('default-faults', 'no-such-scenario')
      .replace('npx --no -- splitbrain', '$SPLITBRAIN')
      .replaceAll('/tmp/', './pod-');
    const { code, stdout } = shop.shell(script, { env: { ...set, JOB_COMPLETION_INDEX: '0' } });
    expect(code).toBe(4);
    expect(stdout).toContain('no-such-scenario');
  });
});

describe('the GitHub workflow', () => {
  it('uses commands and options that exist', async () => {
    const { jobs } = WORKFLOW.parse(docs('github-workflow.yml'));
    const lines = Object.values(jobs)
      .flatMap(({ steps }) => steps.flatMap(({ run }) => (run === undefined ? [] : [run])))
      .filter((run) => run.startsWith('npx --no -- splitbrain'));
    expect(lines.length).toBe(3);
    for (const line of lines) {
      const [command, ...words] = line.trim().split(/\s+/).slice(4);
      const help = (await shop.cli([command!, '--help'])).stdout;
      for (const option of words.filter((word) => word.startsWith('--')))
        expect(help).toContain(option);
    }
  });

  it('gives each night seeds of its own', () => {
    const [, range] = /--seeds (\S+)', github.run_number/.exec(readGuide('github-workflow.yml'))!;
    const [earlier, later] = ['9', '10'].map((run) => parseSeeds(range!.replaceAll('{0}', run)));
    expect(Number(earlier!.at(earlier!.count - 1))).toBeLessThan(Number(later!.at(0)));
  });

  it('passes in a project without a test script', () => {
    shop.write('package.json', '{}');
    const { steps } = WORKFLOW.parse(docs('github-workflow.yml')).jobs['test']!;
    expect(shop.shell(steps.find(({ run }) => run?.startsWith('npm test'))!.run!).code).toBe(0);
  });

  it('uploads hidden files, so that the shrunk scenarios are included', () => {
    expect(readGuide('github-workflow.yml')).toMatch(
      /include-hidden-files: true[^]*\.splitbrain\/shrunk\//,
    );
  });
});
