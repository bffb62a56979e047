// The path from the options of simulation(), simulate() and simTest() to a scenario. It uses the
// schema and the compiler of scenario files, so that all entry points report the same errors.
import { z } from 'zod';

import { addPublicNames, describeValue, isMapping, omit, type Path } from '../../util/index.ts';
import type { RunNote } from '../../sim/index.ts';
import { compileSpec } from '../../scenario/compile/compile.ts';
import { listClientNames, listNodeNames } from '../../scenario/model/node-source.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { DEFAULT_LIVENESS, toStatedLiveness } from '../../scenario/spec/stated-liveness.ts';
import { PARSE_OPTIONS, Problems } from '../../scenario/spec/problems.ts';
import { listKeysAt } from '../../scenario/spec/schema-keys.ts';
import type { ScenarioFile } from '../../scenario/spec/schema.ts';
import type { ServiceNodes } from './services.ts';
import type { ServiceOptions } from '../spec/service-options.ts';
import { specShape, type WrittenSpec } from '../../scenario/spec/spec-schema.ts';
import { adviseOnWeights } from '../../scenario/spec/spelling/respell-faults.ts';
import { resolveDefaultProfile, splitFaults } from '../../scenario/spec/split-faults.ts';
import type { RunSubject } from '../../scenario/model/subject.ts';
import { copyDefined } from '../../scenario/spec/scenario-source.ts';
import { addOptionProblems } from '../spec/program-options.ts';
import { addWrittenSecrets } from './service-variables.ts';

/** A function whose options include a `SimulationSpec`. */
export interface EntryPoint {
  /** The call, for error messages: `simulate()`. */
  readonly name: string;
  /** Its options besides the spec. */
  readonly keys: object;
  /** The fix to suggest for options that only other entry points support. */
  readonly advice: Readonly<Record<string, string>>;
}

export interface ParsedSpec {
  readonly spec: WrittenSpec;
  /** Collects the problems that compiling finds later. */
  readonly problems: Problems;
}

export type CompleteSpec = WrittenSpec & { readonly duration: string };

export const SIMULATION_DEFAULTS = { duration: '5s', liveness: DEFAULT_LIVENESS } as const;

/** Applies the defaults that simulation(), simulate(), simTest() and services files share. */
export function withSimulationDefaults(spec: WrittenSpec): CompleteSpec {
  const liveness = toStatedLiveness(spec.liveness) ?? DEFAULT_LIVENESS;
  return { ...SIMULATION_DEFAULTS, ...spec, liveness } as CompleteSpec;
}

const strictSpec = z.strictObject(specShape);

/**
 * Extracts the spec from the options of an entry point, and validates it against the schema.
 * @throws ScenarioError that lists every unknown key and invalid value.
 */
export function parseSpec(entry: EntryPoint, options: unknown): ParsedSpec {
  if (!isMapping(options))
    throw new TypeError(
      `${entry.name}: expected an object of options, got ${describeValue(options)}`,
    );
  addWrittenSecrets(options);
  const problems = new Problems(entry.name, { value: options });
  const written: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(options))
    if (value !== undefined && !Object.hasOwn(entry.keys, key))
      written[key] = Object.hasOwn(specShape, key) ? copyDefined(value) : value;
  const listKeys = (path: Path): readonly string[] => [
    ...(path.length === 0 ? Object.keys(entry.keys) : []),
    ...listKeysAt(path, strictSpec),
  ];
  adviseOnWeights(problems);
  const issues = strictSpec.safeParse(written, PARSE_OPTIONS).error?.issues ?? [];
  problems.addSchemaIssues(issues, listKeys, entry.advice);
  addOptionProblems(omit(options, ...Object.keys(written)), problems);
  problems.throwIfAny();
  return { spec: written, problems };
}

/** simulate() and simTest() also accept a number as the seed. */
export function withStringSeed(options: unknown): unknown {
  return isMapping(options) && typeof options['seed'] === 'number'
    ? { ...options, seed: String(options['seed']) }
    : options;
}

/** The nodes of a program, under the name of their protocol. */
interface Program extends ServiceNodes, Pick<ServiceOptions, 'services'> {
  readonly name: string;
  readonly title?: string | undefined;
}

/**
 * Creates the scenario document of a program.
 * @throws RangeError if a client is not among the nodes, or comes before a server.
 */
export function createDocument(
  { name, title = name, nodes, clients: clientKeys, services = {} }: Program,
  spec: CompleteSpec,
  problems: Problems,
): ScenarioFile {
  const clients = listClientNames(nodes, clientKeys);
  const names = listNodeNames(nodes);
  addPublicNames([name, ...names]);
  const servers = names.filter((node) => !clients.includes(node));
  if (names.slice(servers.length).some((node) => !clients.includes(node)))
    throw new RangeError(
      `nodes: list the clients last, because node ids follow this order: expected ${[...servers, ...clients].join(', ')}`,
    );
  const topology = { servers, ...(clients.length > 0 && { clients }) };
  const hasFiles = Object.values(services).some((source) => typeof source !== 'function');
  const stored = resolveDefaultProfile(
    splitFaults(spec, problems),
    hasFiles ? 'services' : 'nodes',
  );
  return { name, title, protocol: name, topology, ...stored };
}

/** Compiles the document of simulate() or simTest(), which have no event limit by default. */
export function compileProgram(
  document: ScenarioFile,
  subject: RunSubject,
  problems: Problems,
): Scenario {
  if (document.requiredMarks !== undefined)
    problems.add(
      ['requiredMarks'],
      'only a campaign counts marks',
      'move it to simulation(), and run that with `splitbrain fuzz` or campaign()',
    );
  return compileSpec({ maxEvents: Infinity, ...document }, subject, problems);
}

/** Returns the compiler's warnings, such as a setting without effect, as notes of a run. */
export function listWarnings({ warnings = [] }: Scenario): RunNote[] {
  return warnings.map(({ path, message, fix }) => ({
    kind: 'ignored-setting',
    message: `${path}: ${message}: ${fix}`,
  }));
}
