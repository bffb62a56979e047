import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import {
  DESCRIPTIVE_KEYS,
  listSettingDifferences,
} from '../../src/search/documents/differences.ts';
import { ScenarioError } from '../../src/util/yaml/scenario-error.ts';
import { BUNDLED, bundled, listUnexpectedVerdicts, readScenarioText } from './bundled.ts';

type Document = ReturnType<typeof parse>;

const read = (name: string): Document => parse(readScenarioText(name));
const find = (name: string) => BUNDLED.find((known) => basename(known) === name);

const PAIRS = BUNDLED.filter((name) => /^baseline:/m.test(readScenarioText(name)));

/** A setting that adds servers also has to list them and to give them a capacity. */
function followsFromServers(path: readonly string[], documents: readonly Document[]): boolean {
  if (path.join('.') === 'topology.servers') return true;
  const hasServer = ({ topology }: Document) => [topology.servers].flat().includes(path[2]);
  return (
    path[0] === 'capacity' &&
    path[1] === 'nodes' &&
    path.length === 3 &&
    !documents.every(hasServer)
  );
}

/** Returns true if the expectations of `name` do not hold for the system of `other`. */
function failsWithSettingsOf(name: string, other: string): boolean {
  // The `declared` tests have run both systems. If their verdicts differ, no further run is needed.
  const [own, others] = [name, other].map(read) as [Document, Document];
  const differ = (key: string) => !isDeepStrictEqual(own[key], others[key]);
  const violated = ({ properties = {} }: Document) =>
    Object.keys(properties)
      .filter((key) => properties[key] === 'violated')
      .sort()
      .join();
  if (violated(own) !== violated(others) && !differ('liveness') && !differ('checks')) return true;
  const entries = [
    ...Object.entries(own).filter(([key]) => DESCRIPTIVE_KEYS.includes(key)),
    ...Object.entries(others).filter(([key]) => !DESCRIPTIVE_KEYS.includes(key)),
  ];
  try {
    const scenario = bundled(name, () => JSON.stringify(Object.fromEntries(entries)));
    return listUnexpectedVerdicts(scenario, [scenario.defaultSeed]).length > 0;
  } catch (error) {
    // The expectations name a server, a step or a mark that the other system does not have.
    if (error instanceof ScenarioError) return true;
    throw error;
  }
}

describe.each(PAIRS)('%s', (name) => {
  const baseline = find(read(name)['baseline'])!;

  it('differs from its baseline in one setting', () => {
    expect(baseline).toBeDefined();
    const documents = [read(baseline), read(name)];
    const all = listSettingDifferences(documents).map(({ path }) => path);
    const own = all.filter((path) => !followsFromServers(path, documents));
    const paths = (own.length > 0 ? own : all.slice(0, 1)).map((path) => path.join('.'));
    expect(paths, paths.join(', ')).toHaveLength(1);
  });

  it('fails without that difference', () => {
    expect(failsWithSettingsOf(name, baseline)).toBe(true);
  });

  it('has a baseline that fails with that difference', () => {
    expect(failsWithSettingsOf(baseline, name)).toBe(true);
  });
});
