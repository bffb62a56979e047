import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import type { BugDefinition } from '../../src/protocols/kit/protocol.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { findBySeed } from '../support/find-seed.ts';
import { listSeeds } from '../support/seeds.ts';
import { parseScenario, withSetup, type Document } from './bug-setup.ts';
import { acceptRisks } from './run-text.ts';

/** The number of seeds within which a bug of each rarity must be caught. */
const SEEDS = { easy: 100, medium: 400, hard: 1_000 };

/**
 * Defines the mutation tests of a protocol. Each bug runs in `scenarios/FAMILY/NAME.yaml`, with its
 * `setup` applied. `pinned` has the seeds that show the rarer bugs.
 */
export function describeMutants(
  family: string,
  name: string,
  bugs: readonly BugDefinition[],
  pinned: Readonly<Record<string, number>> = {},
): void {
  const file = new URL(`../../scenarios/${family}/${name}.yaml`, import.meta.url);
  const base = parseScenario(readFileSync(file, 'utf8'));

  describe(`the planted bugs of ${family}`, () => {
    it.each(bugs.map((bug) => [bug.id, bug] as const))(
      '%s is caught by its invariant',
      (id, bug) => {
        const document = { ...withSetup(base, bug.setup), bug: id };
        const count = SEEDS[bug.rarity];
        const caught = findBySeed(
          { pinned: pinned[id], count },
          (seed) => listViolations(document, `zoo-${seed}`)[0],
        );
        expect(caught, `${id} was not found within ${count} seeds`).toBeDefined();
        expect(bug.caughtBy).toContain(getPropertyName(caught!));
      },
    );

    it('correct code violates no property', () => {
      for (const seed of listSeeds(5)) expect(listViolations(base, `zoo-${seed}`)).toEqual([]);
    });

    it("correct code violates none of a bug's expected properties under that bug's setup", () => {
      for (const { setup, caughtBy } of bugs.filter(({ setup }) => setup !== undefined))
        for (const seed of listSeeds(2)) {
          const names = listViolations(withSetup(base, setup), `zoo-${seed}`).map(getPropertyName);
          expect(names.filter((name) => caughtBy.includes(name))).toEqual([]);
        }
    });
  });
}

function getPropertyName(violation: string): string {
  return violation.slice(0, violation.indexOf(':'));
}

/** Lists the violations of a run that stops at its first. */
function listViolations(document: Document, seed: string): string[] {
  const stopping = { runToEnd: false, ...document };
  const scenario = compileScenario(acceptRisks(JSON.stringify(stopping)), 'zoo.yaml', PROTOCOLS);
  const { properties } = runScenario(scenario, { seed, freeze: true });
  return properties.flatMap(({ name, verdict, sentence }) =>
    verdict === 'violated' ? [`${name}: ${sentence}`] : [],
  );
}
