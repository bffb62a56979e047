// Overview: Scenarios as plain data. Searches transform these documents and compile them only to
// run them, so any run can be written as a file. `explicit.ts` writes a run's random choices into
// its document, `write-scenario.ts` formats it as YAML, and `scenario-names.ts` finds scenarios by
// name.

import { parse } from 'yaml';

import {
  compileSource,
  compileStoredDocument,
  PROTOCOLS,
  toRunSubject,
  type Protocols,
  type RunSubject,
  type Scenario,
  type ScenarioFile,
  type ScenarioSource,
} from '../../scenario/index.ts';

/** A scenario file as plain data. */
export type ScenarioDocument = ScenarioFile;

export type { Protocols };

/** A scenario under test, with its source file and the available protocols. */
export interface Subject {
  readonly document: ScenarioDocument;
  /** The path that errors and reproduction commands show. */
  readonly file: string;
  readonly protocols: Protocols;
  /** Present if the subject was read from a campaign's result, in which case it is not run. */
  readonly recorded?: RecordedSubject;
}

/**
 * The data that a campaign's result stores about a scenario, so that results can be merged without
 * its file or code.
 */
export interface RecordedSubject {
  /** The command-line argument that selected the scenario where the campaign ran. */
  readonly word: string;
  /** The `--set` overrides that the campaign applied to it. */
  readonly set?: readonly string[];
  /** Present for a user-defined protocol. */
  readonly protocol?: {
    /** The file that defines it. Defaults to the scenario's file. */
    readonly file?: string;
    /** The marks that its nodes may emit. If missing, any name is allowed. */
    readonly marks?: readonly string[];
    /** True unless the subject is a protocol with a workload. Stored results have this name. */
    readonly asksItself: boolean;
  };
}

/**
 * Validates the YAML text or the data of a scenario.
 * @throws ScenarioError that lists every problem with its line and column.
 */
export function readSubject(
  source: ScenarioSource,
  file: string,
  protocols: Protocols = PROTOCOLS,
): Subject {
  return { document: compileSource(source, file, protocols).document, file, protocols };
}

/** Returns the data of a source, without validating it. */
export function parseUnchecked(source: ScenarioSource): object {
  return typeof source === 'string' ? (parse(source) as object) : source;
}

/**
 * Compiles the document into a runnable scenario.
 * @throws ScenarioError if it is invalid.
 */
export function compileDocument({ document, file, protocols }: Subject): Scenario {
  return compileStoredDocument(document, file, protocols);
}

/** Returns the protocol or the services that the document names. Their code must be loaded. */
export function getRunSubject({ document, protocols }: Subject): RunSubject {
  return toRunSubject(protocols[document.protocol]!);
}

/** Like {@link getRunSubject}, but returns undefined if the code is not loaded. */
export function findRunSubject({ document, protocols }: Subject): RunSubject | undefined {
  const protocol = protocols[document.protocol];
  return protocol && toRunSubject(protocol);
}

/** Returns whether the systematic strategy searches small runs, rather than the calls of services. */
export function hasSmallRuns(subject: Subject): boolean {
  return getRunSubject(subject).planner === undefined;
}

export function withDocument(subject: Subject, document: ScenarioDocument): Subject {
  return { ...subject, document };
}
