import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Lexer, parseDocument } from 'yaml';

import { writeScenario, withProtocolFile, type ScenarioDocument } from '../../search/index.ts';
import { getProtocolFile } from '../../scenario/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { copyGeneratedServices } from './generated-services.ts';
import { writeScenarioText } from './scenario-files.ts';
import { listServiceFiles } from './service-files.ts';
import { CORPUS_FILE } from '../io/output-kinds.ts';
import { maskYaml, readTextFile } from '../../util/index.ts';

/**
 * Writes the scenario file of a corpus entry. If `text` is given, it is written in place of the
 * document, which preserves its comments.
 * @param isSameBug The file may exist as an entry of this bug, whose comments then still apply.
 */
export function writeCorpusScenario(
  file: string,
  document: ScenarioDocument,
  text: string | null,
  isSameBug: boolean,
): void {
  if (listServiceFiles(file).length > 0)
    throw new CommandError(
      `the entry would overwrite the services file ${file}: choose another --name or --dir`,
    );
  const code = getProtocolFile(document.protocol);
  const copy = code === null ? null : copyGeneratedServices(code, dirname(file));
  if (copy !== null) writeScenarioText(copy.file, copy.text, CORPUS_FILE);
  const stored = withProtocolFile(document, file, copy?.file ?? code);
  const entryText = text === null ? writeScenario(stored) : toEntryText(text, stored.protocolFile);
  const earlier = existsSync(file) ? readTextFile(file) : '';
  if (isUpToDate(earlier, maskYaml(entryText))) return;
  const written = listComments(entryText);
  const kept = isSameBug ? listComments(earlier).filter((one) => !written.includes(one)) : [];
  writeScenarioText(file, [...kept, entryText].join('\n'), CORPUS_FILE);
}

/** Adding an entry again may change only its expectation, and then its layout stays. */
function isUpToDate(earlier: string, wanted: string): boolean {
  const comments = listComments(earlier);
  return (
    isDeepStrictEqual(parseDocument(earlier).toJS(), parseDocument(wanted).toJS()) &&
    listComments(wanted).every((one) => comments.includes(one)) &&
    maskYaml(earlier) === earlier
  );
}

function listComments(text: string): string[] {
  return [...new Lexer().lex(text)].filter((token) => token.startsWith('#'));
}

/** The origin moves to the entry's other file. */
function toEntryText(text: string, protocolFile: string | undefined): string {
  const yaml = parseDocument(text);
  const hasMoved = protocolFile !== undefined && yaml.get('protocolFile') !== protocolFile;
  if (!hasMoved && !yaml.has('origin')) return text;
  if (hasMoved) yaml.set('protocolFile', protocolFile);
  yaml.delete('origin');
  return yaml.toString({ lineWidth: 0 });
}
