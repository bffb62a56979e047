import { describeNotFound } from '../../search/index.ts';
import { wrap } from '../../report/index.ts';
import { alignLeft, measureWidest, ScenarioError } from '../../util/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import {
  isBundled,
  listAllScenarios,
  loadScenario,
  matchScenarios,
  type ScenarioEntry,
} from '../inputs/find-scenarios.ts';
import { print, printLines, getStdoutWidth } from '../io/output.ts';
import { ScenarioIndex, type ScenarioDescription } from './scenario-index.ts';
import { ScenarioSearch } from '../../search/index.ts';

interface ListedScenario extends ScenarioDescription {
  readonly file: string;
}

/** The assumed height when stdout is not a terminal. */
const DEFAULT_ROWS = 24;
/** Rows reserved for the "and N more" line and the prompt. */
const RESERVED_ROWS = 2;
/** Minimum width of the title column. */
const MIN_TITLE_WIDTH = 24;

/**
 * Lists all scenarios, or those whose names match the pattern. If no name matches, the pattern is
 * used as a search query. The project's own scenarios come first.
 */
export function listScenarios(pattern: string | undefined, json: boolean): void {
  const all = listAllScenarios().sort(
    (a, b) => Number(isBundled(a.file)) - Number(isBundled(b.file)),
  );
  const named = pattern === undefined ? all : matchScenarios(pattern, all);
  const isSearch = pattern !== undefined && named.length === 0;
  const index = new ScenarioIndex();
  const describe = (entry: ScenarioEntry): ListedScenario => describeScenario(entry, index);
  const listed = isSearch ? searchScenarios(pattern, all.map(describe)) : named.map(describe);
  if (listed.length === 0) throw new CommandError('no scenarios found', EXIT.nothingSelected);
  if (json) {
    const scenarios = listed.map(
      ({ name, title, claim, tags, protocol, declaredViolated, file }) => {
        return { name, title, claim, tags, protocol, declaredViolated, file };
      },
    );
    print(JSON.stringify({ scenarios }, null, 2));
  } else if (isSearch)
    printLines(formatScreenful(listed, getStdoutWidth(undefined), getScreenRows()));
  else printLines(formatRows(listed, Infinity, Infinity).flat());
}

function searchScenarios(query: string, all: readonly ListedScenario[]): ListedScenario[] {
  const search = new ScenarioSearch(all);
  const found = search.find(query);
  if (found.length > 0) return found;
  throw new CommandError(describeNotFound(query, search.words(query)), EXIT.nothingSelected);
}

function describeScenario(
  { file, qualifiedName: name }: ScenarioEntry,
  index: ScenarioIndex,
): ListedScenario {
  const known = index.find(file);
  if (known !== undefined) return { ...known, name, file };
  try {
    const { title, claim, tags, subject, declared } = loadScenario(file);
    const declaredViolated = Object.keys(declared).filter((one) => declared[one] === 'violated');
    return { name, title, claim, tags, protocol: subject.name, declaredViolated, file };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const title = `(invalid; run: splitbrain scenario validate ${file})`;
    return { name, title, claim: '', tags: [], protocol: '', declaredViolated: [], file };
  }
}

function getScreenRows(): number {
  return process.stdout.isTTY ? process.stdout.rows : DEFAULT_ROWS;
}

/** Formats as many scenarios as fit on the screen, followed by a count of the rest. */
export function formatScreenful(
  listed: readonly ListedScenario[],
  columns: number,
  rows: number,
): string[] {
  const availableRows = Math.max(1, rows - RESERVED_ROWS);
  const shown: string[] = [];
  let count = 0;
  for (const lines of formatRows(listed.slice(0, availableRows), columns, 1)) {
    if (count > 0 && shown.length + lines.length > availableRows) break;
    shown.push(...lines);
    count += 1;
  }
  const more = listed.length - count;
  return more === 0
    ? shown
    : [...shown, `and ${more} more: add a search term, or use --json to list all`];
}

/** Formats each scenario as its name and its word-wrapped title. */
function formatRows(
  listed: readonly ListedScenario[],
  columns: number,
  maxViolated: number,
): string[][] {
  const width = measureWidest(listed.map(({ name }) => name)) + 2;
  return listed.map(({ name, title, declaredViolated }) => {
    const text = `${title}${formatViolatedNote(declaredViolated, maxViolated)}`;
    const [first = '', ...rest] = wrap(text, Math.max(MIN_TITLE_WIDTH, columns - width), '');
    return [alignLeft(name, width) + first, ...rest.map((line) => ' '.repeat(width) + line)];
  });
}

function formatViolatedNote(names: readonly string[], max: number): string {
  if (names.length === 0) return '';
  const more = names.length > max ? ` and ${names.length - max} more` : '';
  return `  [violates ${names.slice(0, max).join(', ')}${more}]`;
}
