// Decides how the files of `--protocol` take part in a command, so that none is loaded and ignored.

import { CommandError } from '../io/exit-codes.ts';

/** A file of `--protocol`. */
export interface ProtocolFile {
  readonly file: string;
  /** The names of all protocols and simulations that it defines. */
  readonly defined: readonly string[];
  /** Those that can replace the protocol of a scenario. A simulation has its own nodes and clients. */
  readonly candidates: readonly string[];
}

/** The protocols that a command would run without a replacement. */
export interface ProtocolUse {
  readonly protocols: readonly string[];
  /** Why no other protocol can take their place, and the fix. Missing if one can. */
  readonly obstacle?: string | undefined;
}

/**
 * Returns the protocol that replaces that of the selected scenarios, or null if every file is used.
 * @throws CommandError if a file is unused, and a replacement is ambiguous or impossible.
 */
export function chooseProtocol(files: readonly ProtocolFile[], use: ProtocolUse): string | null {
  const unused = files.find(({ defined }) => !defined.some((name) => use.protocols.includes(name)));
  if (unused === undefined) return null;
  const obstacle = use.obstacle ?? findObstacle(unused, files.length, use.protocols);
  if (obstacle !== null)
    throw new CommandError(`--protocol ${unused.file} would not run: ${obstacle}`);
  return unused.candidates[0]!;
}

function findObstacle(
  { file, candidates }: ProtocolFile,
  fileCount: number,
  protocols: readonly string[],
): string | null {
  if (candidates.length === 0)
    return `it defines only simulations, which cannot replace a protocol. Pass ${file} in place of the scenario`;
  if (fileCount > 1)
    return `no selected scenario uses ${candidates.join(' or ')}. Pass one --protocol at a time`;
  if (candidates.length > 1)
    return `it defines ${candidates.join(', ')}. Choose one with --set protocol=${candidates[0]!}, or with the scenario's \`protocol\``;
  if (protocols.length > 1)
    return `the scenarios use different protocols (${protocols.join(', ')}). Select those of one protocol, or replace all with --set protocol=${candidates[0]!}`;
  return null;
}

let chosen: string | null = null;

/** Sets the replacement for the current command. */
export function setChosenProtocol(name: string | null): void {
  chosen = name;
}

/** Returns the replacement as a `--set` override, so that printed commands and saved runs have it. */
export function listProtocolOverrides(file: string): string[] {
  const level = suiteLevels.get(file);
  if (level !== undefined) return [`suiteLevel=${level}`];
  return chosen === null ? [] : [`protocol=${chosen}`];
}

/** The simulations with an adapter that the current command runs in place of an argument. */
export const suiteReplacements: Map<string, readonly string[]> = new Map();

/** The `suiteLevel` that each of those simulations takes from its suite. */
export const suiteLevels: Map<string, string | undefined> = new Map();
