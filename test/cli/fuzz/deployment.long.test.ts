import { readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';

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
  /** Runs the manifest's command as a pod would, with two pods and only a few seeds. */
  const shards = (
    change: (script: string) => string,
    pods = [0, 1],
  ): { code: number | null; file: string }[] => {
    const { completions, template } = JOB.parse(docs('kubernetes-campaign.yaml')).spec;
    const [{ command, args, env }] = template.spec.containers;
    const set = Object.fromEntries(env.map(({ name, value }) => [name, value]));
    expect(command).toEqual(['sh', '-c']);
    expect(set['SPLITBRAIN_SHARDS']).toBe(String(completions));
    return pods.map((index) => {
      const script = change(args[0])
        .replace('1..80000', '1..4 -j 0')
        .replace('npx --no -- splitbrain', '$SPLITBRAIN')
        .replaceAll('/tmp/', `./pod-${index}-`);
      const pod = { ...set, SPLITBRAIN_SHARDS: '2', JOB_COMPLETION_INDEX: String(index) };
      const { code, stdout } = shop.shell(script, { env: pod });
      return { code, file: shop.write(`shard-${index + 1}.json`, stdout) };
    });
  };

  it('runs every seed once, and completes even if a shard finds a violation, which merge reports', async () => {
    shop.write('broken.yaml', BROKEN);
    const pods = shards((script) =>
      script.replace('default-faults', 'broken.yaml --shrink-runs 2'),
    );
    expect(pods.map(({ code }) => code)).toEqual([0, 0]);
    const merged = await shop.cli(['merge', ...pods.map(({ file }) => file), '--no-color']);
    expect(merged.code).toBe(1);
    expect(merged.stdout).toContain('one-vote-a-term');

    // Only the logs leave the pods, and a merged result can be merged again.
    const { stdout } = await shop.cli(['merge', ...pods.map(({ file }) => file), '--json']);
    expect(JSON.parse(stdout)).toMatchObject({ seeds: 4, missing: [] });
    rmSync(shop.path('.splitbrain'), { recursive: true });
    await shop.cli(['merge', shop.write('merged.json', stdout)]);
    const { buckets, shrunk } = JSON.parse(stdout) as {
      buckets: unknown[];
      shrunk: { file: string; hash: string }[];
    };
    expect(shrunk).toHaveLength(buckets.length);
    for (const { file, hash } of shrunk) {
      expect(merged.stdout).toContain(file);
      expect((await shop.cli(['replay', file, '--expect', hash])).code).toBe(1);
    }
  });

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
    const [pod] = shards((script) => script.replace('default-faults', 'no-such-scenario'), [0]);
    expect(pod!.code).toBe(4);
    expect(readFileSync(shop.path(pod!.file), 'utf8')).toContain('no-such-scenario');
  });
});

const BROKEN = `name: broken
title: A server votes twice in a term
protocol: raft
bug: double-vote
topology: { servers: 5, clients: 1 }
duration: 2s
workload: { mix: { write: 1 } }
nemesis: default
`;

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
