import { describe, expect, it } from 'vitest';

import { runCampaign } from '../../src/search/campaign/campaign.ts';
import { parseSeeds } from '../../src/search/campaign/seeds.ts';
import { formatCampaign } from '../../src/report/campaign/campaign-text.ts';
import { PLAIN } from '../../src/report/text/format.ts';
import { formatJunitXml } from '../../src/report/export/junit.ts';
import { serializeRun } from '../../src/report/export/run-json.ts';
import { matchMessage } from '../message.ts';
import { toySubject } from '../search/toy-subject.ts';
import { collectScenario } from '../page/collected-run.ts';
import { toy } from '../scenario/toy-protocol.ts';

interface PropertyJson {
  readonly name: string;
  readonly verdict: string;
  readonly judged: boolean;
  readonly notJudged?: string;
}

describe('a property that was not checked', () => {
  const { result, data } = collectScenario('raft/showcase');

  it('differs from a passing property in every JSON field', () => {
    const properties = serializeRun(result)['properties'] as PropertyJson[];
    const [idle] = properties.filter(({ name }) => name === 'terms-settle');
    expect(idle!.judged).toBe(false);
    expect(idle!.notJudged).toContain('idle: 5s');
    expect(properties.filter(({ judged }) => judged).length).toBeGreaterThan(30);
    for (const { judged, notJudged } of properties) expect(judged).toBe(notJudged === undefined);
  });

  it('appears in the HTML report with its reason', () => {
    const [idle] = data.head.properties.filter(({ name }) => name === 'terms-settle');
    expect(idle?.notJudged).toContain('idle: 5s');
  });

  it('in any run of a campaign does not count as passed', async () => {
    const name = 'served-after-heal';
    const healed = { name, statement: 'Served.', source: 'test', from: 'healed' } as const;
    const protocol = { ...toy, invariants: [...toy.invariants, healed] };
    const subject = toySubject(['liveness: none'], { toy: protocol });
    const campaign = await runCampaign({ subjects: [subject], seeds: parseSeeds('3') });
    const text = formatCampaign(campaign, PLAIN).join('\n');
    expect(text).toEqual(matchMessage(name));
    expect(formatJunitXml(campaign, false)).toMatch(
      new RegExp(`name="${name}"[^>]*>\\s*<skipped message="[^"]+"/>`),
    );
  });
});
