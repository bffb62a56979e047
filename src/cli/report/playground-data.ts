import { relative } from 'node:path';

import type { PlaygroundData, PlaygroundScenario } from '../../report/index.ts';
import { compileSource, hasServices, PROTOCOLS } from '../../scenario/index.ts';
import {
  BUNDLED,
  listScenarioFiles,
  listYamlFiles,
  type ScenarioEntry,
} from '../../search/index.ts';
import { ScenarioError } from '../../util/index.ts';
import { isBundled, readText } from '../inputs/find-scenarios.ts';
import { CommandError } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import { ScenarioIndex } from '../search/scenario-index.ts';
import { readChapters } from './read-chapters.ts';

/** Collects the claims, the bundled scenarios and those of the project. */
export function collectPlayground(named: readonly ScenarioEntry[]): PlaygroundData {
  const index = new ScenarioIndex();
  // The guide needs a bundled scenario even if one of the project has the same name.
  const bundled = listYamlFiles(BUNDLED).map((file) => {
    const name = relative(BUNDLED, file)
      .replaceAll('\\', '/')
      .replace(/\.yaml$/, '');
    return readScenario(file, name, index.find(file));
  });
  const files = [...named, ...listScenarioFiles()].filter(({ file }) => !isBundled(file));
  const own = [...new Set(files.map(({ file }) => relative('.', file)))].flatMap(readOwnScenario);
  return {
    scenarios: [...own, ...bundled],
    chapters: readChapters(),
  };
}

type Description = Pick<PlaygroundScenario, 'title' | 'claim' | 'tags' | 'protocol'>;

function readScenario(file: string, name: string, known?: Description): PlaygroundScenario {
  const text = readText(file);
  const {
    title,
    claim = '',
    tags = [],
    protocol,
  } = known ?? compileSource(text, file, PROTOCOLS).document;
  return { name, title, claim, tags, protocol, text, isOwn: !isBundled(file) };
}

/** One broken file does not keep the reader from the others. */
function readOwnScenario(file: string): PlaygroundScenario[] {
  try {
    const text = readText(file);
    if (!hasServices(text) && !/^protocolFile:/m.test(text)) return [readScenario(file, file)];
    printStderr(`note: ${file} is left out, because the playground runs only built-in protocols.`);
  } catch (error) {
    if (!(error instanceof ScenarioError || error instanceof CommandError)) throw error;
    printStderr(`warning: a scenario is left out of the playground:\n${error.message}`);
  }
  return [];
}
