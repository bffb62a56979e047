import { nothingFound } from '../../search/documents/scenario-names.ts';
import { wrap } from '../../report/text/format.ts';
import { ScenarioError } from '../../scenario/spec/scenario-error.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import {
  allScenarios,
  loadScenario,
  scenariosNamed,
  type ScenarioEntry,
} from '../inputs/find-scenarios.ts';
import { print, printLines, stdoutWidth } from '../io/output.ts';
import { alignLeft, measureWidest } from '../../util/text/table.ts';
import { ScenarioIndex, type Described } from './scenario-index.ts';
import { ScenarioSearch } from './search-scenarios.ts';

interface Listed extends Described {
  readonly file: string;
}

/** The assumed height when stdout is not a terminal. */
const USUAL_ROWS = 24;
/** Rows reserved for the "and N more" line and the prompt. */
const ROWS_BELOW = 2;
/** Minimum width of the title column. */
const MIN_TITLE = 24;

/**
 * Lists all scenarios, or those whose names match the pattern. If no name matches, the pattern is
 * used as a search query.
 */
export function listScenarios(pattern: string | undefined, json: boolean): void {
  const all = allScenarios();
  const named = pattern === undefined ? all : scenariosNamed(pattern, all);
  const isSearch = pattern !== undefined && named.length === 0;
  const index = new ScenarioIndex();
  const describe = (entry: ScenarioEntry): Listed => listedOf(entry, index);
  const listed = isSearch ? foundBy(pattern, all.map(describe)) : named.map(describe);
  if (listed.length === 0) throw new CommandError('no scenarios found', EXIT.nothingSelected);
  if (json) {
    const scenarios = listed.map(
      ({ name, title, claim, tags, protocol, declaredViolated, file }) => {
        return { name, title, claim, tags, protocol, declaredViolated, file };
      },
    );
    print(JSON.stringify({ scenarios }, null, 2));
  } else if (isSearch) printLines(screenful(listed, stdoutWidth(undefined), screenRows()));
  else printLines(rowsOf(listed, Infinity, Infinity).flat());
}

function foundBy(question: string, all: readonly Listed[]): Listed[] {
  const search = new ScenarioSearch(all);
  const found = search.find(question);
  if (found.length > 0) return found;
  throw new CommandError(nothingFound(question, search.words(question)), EXIT.nothingSelected);
}

function listedOf({ file, qualifiedName: name }: ScenarioEntry, index: ScenarioIndex): Listed {
  const known = index.find(file);
  if (known !== undefined) return { ...known, name, file };
  try {
    const { title, claim, tags, protocol, declared } = loadScenario(file);
    const declaredViolated = Object.keys(declared).filter((one) => declared[one] === 'violated');
    return { name, title, claim, tags, protocol: protocol.name, declaredViolated, file };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const title = `(invalid; run: splitbrain scenario validate ${file})`;
    return { name, title, claim: '', tags: [], protocol: '', declaredViolated: [], file };
  }
}

function screenRows(): number {
  return process.stdout.isTTY ? process.stdout.rows : USUAL_ROWS;
}

/** Formats as many scenarios as fit on the screen, followed by a count of the rest. */
export function screenful(listed: readonly Listed[], columns: number, rows: number): string[] {
  const room = Math.max(1, rows - ROWS_BELOW);
  const shown: string[] = [];
  let count = 0;
  for (const lines of rowsOf(listed.slice(0, room), columns, 1)) {
    if (count > 0 && shown.length + lines.length > room) break;
    shown.push(...lines);
    count += 1;
  }
  const more = listed.length - count;
  return more === 0
    ? shown
    : [...shown, `and ${more} more: add a search term, or use --json to list all`];
}

/** Formats each scenario as its name and its word-wrapped title. */
function rowsOf(listed: readonly Listed[], columns: number, maxViolated: number): string[][] {
  const width = measureWidest(listed.map(({ name }) => name)) + 2;
  return listed.map(({ name, title, declaredViolated }) => {
    const text = `${title}${violatedNote(declaredViolated, maxViolated)}`;
    const [first = '', ...rest] = wrap(text, Math.max(MIN_TITLE, columns - width), '');
    return [alignLeft(name, width) + first, ...rest.map((line) => ' '.repeat(width) + line)];
  });
}

function violatedNote(names: readonly string[], max: number): string {
  if (names.length === 0) return '';
  const more = names.length > max ? ` and ${names.length - max} more` : '';
  return `  [violates ${names.slice(0, max).join(', ')}${more}]`;
}
