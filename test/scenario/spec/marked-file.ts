import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { ScenarioError } from '../../../src/util/yaml/scenario-error.ts';

/** Marks the expected position of an error in a test's scenario. It is removed before compiling. */
const MARK = '@@';

const HEAD: Readonly<Record<string, string>> = {
  name: 'name: t',
  title: 'title: t',
  protocol: 'protocol: raft',
  topology: 'topology: { servers: 3, clients: 2 }',
  duration: 'duration: 2s',
  workload: 'workload: { mix: { read: 1, write: 1 } }',
};

/**
 * Returns a valid scenario with these lines added. A line replaces the default line with the same
 * key.
 */
export function scenarioText(lines: string): string {
  const added = lines.split('\n').map((line) => line.replaceAll(MARK, ''));
  const defaults = Object.entries(HEAD)
    .filter(([key]) => !added.some((line) => line.startsWith(`${key}:`)))
    .map(([, line]) => line);
  return [...defaults, lines].join('\n');
}

export interface Found {
  /** The `line:column` of each problem, in order. */
  readonly places: readonly string[];
  /** The text of each problem: `path: message / fix`. */
  readonly texts: readonly string[];
  readonly message: string;
}

/** Removes the marks, and returns the text and their positions as `line:column`. */
export function unmark(marked: string): { text: string; places: string[] } {
  const places: string[] = [];
  const lines = marked.split('\n').map((line, index) => {
    const parts = line.split(MARK);
    let column = 1;
    for (const part of parts.slice(0, -1)) {
      column += part.length;
      places.push(`${index + 1}:${column}`);
    }
    return parts.join('');
  });
  return { text: lines.join('\n'), places };
}

/** Returns the warnings of a valid scenario, in the format of {@link Found.texts}. */
export function listWarnings(text: string): readonly string[] {
  const { warnings = [] } = compileScenario(text, 's.yaml', PROTOCOLS);
  return warnings.map(({ path, message, fix }) => `${path}: ${message} / ${fix}`);
}

/** Returns the errors from compiling `text`. The lists are empty if it is valid. */
export function findProblems(text: string): Found {
  try {
    compileScenario(text, 's.yaml', PROTOCOLS);
    return { places: [], texts: [], message: '' };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return {
      places: error.problems.map(({ line, column }) => `${line}:${column}`),
      texts: error.problems.map(({ path, message, fix }) =>
        [path === '' ? message : `${path}: ${message}`, fix].join(' / '),
      ),
      message: error.message,
    };
  }
}
