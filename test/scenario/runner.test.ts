import { describe, expect, it } from 'vitest';

import { getOutcome } from '../../src/scenario/index.ts';
import { runScenario, runScenarioAsync } from '../../src/scenario/runner/run.ts';
import { compileDocument } from '../../src/search/documents/document.ts';
import { createStoreSubject, listVerdicts, runStore } from './checks/scripted-store.ts';

describe('a run in steps', () => {
  const scenario = compileDocument(createStoreSubject());

  it('equals the run at once, and only its checks block', async () => {
    const calls: string[] = [];
    const [runBlocking, runEvents] = ['blocking', 'events'].map((name) => (work) => {
      calls.push(name);
      return { value: work() };
    });
    const result = await runScenarioAsync(
      scenario,
      { seed: '1' },
      () => true,
      runBlocking,
      runEvents,
    );
    const { hash, properties } = runScenario(scenario, { seed: '1' });
    expect(result).toMatchObject({ hash, properties });
    expect(calls).toEqual(['events', 'blocking', 'events']);
  });

  it.each([
    ['is no longer wanted', (next) => next !== 'verdicts', undefined],
    ['has its checks aborted', () => true, () => null],
  ])('has no result if it %s', async (_, isWanted, runBlocking) => {
    expect(await runScenarioAsync(scenario, { seed: '1' }, isWanted, runBlocking)).toBeNull();
  });
});

describe('a check that throws', () => {
  const run = (violated: string[], properties = {}) =>
    runStore(
      {
        respond: ({ monitor }) => void violated.forEach((name) => monitor.violate(name)),
        liveness: {
          listPending: () => {
            throw new RangeError('corrupt state');
          },
        },
      },
      { runToEnd: true, properties },
    );

  it('does not hide an earlier violation, and decides nothing else', () => {
    const result = run(['first']);
    expect(listVerdicts(result)).toMatchObject({ first: 'violated', second: 'cut short' });
    expect(getOutcome(result.properties)).toBe('failed');
  });

  it('is an error without an unexpected violation', () => {
    expect(() => run([])).toThrow(RangeError);
    expect(() => run(['first'], { first: 'violated' })).toThrow(RangeError);
  });
});
