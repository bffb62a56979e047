import { describe, expect, it } from 'vitest';
import { compileScenario, PROTOCOLS } from '../../src/api/index.ts';
import { createScenarioJsonSchema } from '../../src/services/spec/json-schema.ts';
import { upgradeName, upgradeScenario } from '../../src/upgrade/index.ts';
import { readPacked, RELEASES } from '../../tools/compat/records.mjs';

interface Stored {
  readonly schema: object;
  readonly files: Readonly<Record<string, string>>;
  readonly protocols: readonly {
    readonly name: string;
    readonly operations: readonly string[];
    readonly messageTypes: readonly string[];
    readonly marks: readonly string[];
    readonly configKeys: Readonly<Record<string, string>>;
  }[];
  readonly bugs: readonly { readonly protocol: string; readonly id: string }[];
  readonly invariants: readonly { readonly protocol: string; readonly name: string }[];
}

/** The old names that the schema no longer offers. `old-names.long.test.ts` shows that they are read. */
const UPGRADED =
  /atatime|judgebelief|lookevery|lostanswerrate|failingnames|faultsbite|astold|promises|figures/i;

const PROSE = /^(?:#.*|(?:title|claim|source):.*(?:\n .*)*)\n/gm;

/** Most scenarios have the same settings in several releases, and are compiled only once. */
const compiled = new Set<string>();

describe.each(RELEASES)('scenario files written for %s', (release) => {
  const stored = readPacked<Stored>(release, 'scenarios');

  it('all bundled scenarios still compile', () => {
    const rejected = Object.entries(stored.files).flatMap(([file, text]) => {
      const settings = text.replaceAll(PROSE, '');
      if (compiled.has(settings)) return [];
      try {
        compileScenario(text, file, PROTOCOLS);
        compiled.add(settings);
        return [];
      } catch (error) {
        return [String(error)];
      }
    });
    expect(rejected).toEqual([]);
  });

  it('every schema key and enum value still exists', () => {
    const now = listSchemaTerms(JSON.parse(JSON.stringify(createScenarioJsonSchema())) as object);
    const gone = [...listSchemaTerms(stored.schema)].filter((term) => !now.has(term));
    expect(gone.filter((term) => !UPGRADED.test(term.replaceAll('-', '')))).toEqual([]);
  });

  it.each(stored.protocols)(
    '$name still has its config keys, operations, message types and marks',
    (old) => {
      const { configKeys, operations, messageTypes, marks } = PROTOCOLS[old.name]!;
      const own = { configKeys: Object.keys(configKeys), checksAndMetrics: [] };
      const { config } = upgradeScenario({ config: old.configKeys }, own);
      expect(own.configKeys).toEqual(expect.arrayContaining(Object.keys(config)));
      expect(operations).toEqual(expect.arrayContaining([...old.operations]));
      expect(messageTypes).toEqual(expect.arrayContaining([...old.messageTypes]));
      expect(marks).toEqual(expect.arrayContaining([...old.marks]));
    },
  );

  it('every planted bug still exists', () => {
    const gone = stored.bugs.filter(
      ({ protocol, id }) => !PROTOCOLS[protocol]!.bugs.some((bug) => bug.id === id),
    );
    expect(gone).toEqual([]);
  });

  it('every invariant still exists', () => {
    const gone = stored.invariants.filter(
      ({ protocol, name }) =>
        !PROTOCOLS[protocol]!.invariants.some((one) => one.name === upgradeName(name)),
    );
    expect(gone).toEqual([]);
  });
});

/**
 * Lists a schema's key paths and enum values, across all alternatives: `faults[].kind`,
 * `ties = fifo`.
 */
function listSchemaTerms(schema: object): Set<string> {
  const terms = new Set<string>();
  const visit = (part: unknown, path: string): void => {
    if (typeof part !== 'object' || part === null) return;
    for (const [key, value] of Object.entries(part)) {
      if (key === 'properties')
        for (const [name, inner] of Object.entries(value as object)) {
          terms.add(`${path}.${name}`);
          visit(inner, `${path}.${name}`);
        }
      else if (key === 'enum')
        for (const term of value as unknown[]) terms.add(`${path} = ${String(term)}`);
      else if (key === 'const') terms.add(`${path} = ${String(value)}`);
      else if (key === 'items') visit(value, `${path}[]`);
      else if (key === 'then' || key === 'else') visit(value, path);
      else if (key === 'additionalProperties') visit(value, `${path}.*`);
      else if (key === 'anyOf' || key === 'oneOf' || key === 'allOf')
        for (const one of value as unknown[]) visit(one, path);
    }
  };
  visit(schema, '');
  return terms;
}
