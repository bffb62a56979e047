// A seed finds its bug only in the same code, while a shrunk scenario usually survives harmless
// edits. So the outputs that leave this machine contain the scenario itself.

import {
  withProtocolFile,
  writeScenario,
  type ScenarioDocument,
  type StoredFailure,
} from '../../search/index.ts';
import { maskYaml, nodePath, slugify } from '../../util/index.ts';
import { formatCommand } from '../replay-command.ts';

/** A shrunk scenario that works in the working directory of any checkout. */
export interface SharedScenario {
  /** A name without a folder. */
  readonly file: string;
  readonly text: string;
  readonly command: string;
}

/** The shrunk scenario of one failure of a campaign. */
export interface SharedFailure {
  readonly failure: StoredFailure;
  /** The violation in the shrunk run, if the terminal quotes that run. */
  readonly sentence?: string;
  readonly scenario: SharedScenario;
}

/** Such a path starts at the scenario's own folder. Any other starts at the project's. */
const LOCAL_PROTOCOL_FILE = /(?<=^protocolFile: )\.\.?\/.*$/m;

/** @param path The place of the file that has this text, from the working directory. */
export function shareScenario(path: string, text: string): SharedScenario {
  const { posix, win32 } = nodePath();
  // The path may come from a shard of another operating system.
  const file = win32.basename(path);
  const folder = posix.dirname(path.replaceAll('\\', '/'));
  const moved = text.replace(LOCAL_PROTOCOL_FILE, (code) => {
    const target = posix.join(folder, code);
    const fromCwd = posix.isAbsolute(target) ? posix.relative(process.cwd(), target) : target;
    return fromCwd.startsWith('../') ? fromCwd : `./${fromCwd}`;
  });
  return { file, text: maskYaml(moved), command: formatCommand('replay', { target: file }) };
}

/** @param code The file that defines the protocol, if it is not the registered one. */
export function shareDocument(document: ScenarioDocument, code?: string): SharedScenario {
  // The plain name is often that of the user's own scenario.
  const file = `${slugify(document.name, 80)}.repro.yaml`;
  return shareScenario(file, writeScenario(withProtocolFile(document, file, code)));
}

/** Formats the scenario and its instructions as plain text. */
export function formatSharedScenario({ file, text, command }: SharedScenario): string {
  return `Shrunk scenario: save it as ${file}, and run ${command}\n\n${text.trimEnd()}`;
}
