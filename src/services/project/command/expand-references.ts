// Expands `$NAME` and `${NAME:-default}` in the values of environment files, as dotenv-expand does.
import { addVariables } from '../../../util/index.ts';
import { ProjectError } from '../files/index.ts';
import type { Assignment } from './env-files.ts';

/** Values that refer to each other can double in length with every line. */
const MAX_LENGTH = 1_000_000;
const MAX_TOTAL_LENGTH = 10_000_000;
const MAX_REFERENCES = 1_000;
/** Matches the innermost reference. */
const REFERENCE = /(?<!\\)\$(?:\{([^{}]+)\}|([A-Za-z_]\w*))/;

/**
 * Replaces the value of each assignment in `variables`, in order, so that later ones see the result.
 * @throws ProjectError if a value exceeds a limit.
 */
export function expandReferences(
  assignments: Iterable<Assignment>,
  variables: Map<string, string>,
): void {
  const expanded = new Set<string>();
  let totalLength = 0;
  for (const assignment of assignments) {
    const value = expandValue(assignment, variables, expanded).replaceAll('\\$', '$');
    totalLength += value.length;
    if (totalLength > MAX_TOTAL_LENGTH)
      reject(assignment, `the file expands to more than ${MAX_TOTAL_LENGTH} characters`);
    variables.set(assignment.name, value);
    expanded.add(assignment.name);
    if (value !== assignment.value) addVariables([[assignment.name, value]]);
  }
}

function expandValue(
  assignment: Assignment,
  variables: ReadonlyMap<string, string>,
  expanded: ReadonlySet<string>,
): string {
  const { name } = assignment;
  const earlier = new Set<string>();
  let text = assignment.value;
  for (let count = 1, match; (match = REFERENCE.exec(text)) !== null; count += 1) {
    if (count > MAX_REFERENCES)
      reject(assignment, `${name} needs more than ${MAX_REFERENCES} references`);
    earlier.add(text);
    const [, other, operator, operand = ''] = /^(.*?)(?::?([-+])(.*))?$/s.exec(
      match[1] ?? match[2]!,
    )!;
    const value = variables.get(other!) ?? '';
    // A variable that refers to itself counts as unset.
    const fallback = value === '' || earlier.has(value) ? operand : value;
    text = text.replace(match[0], operator === '+' ? value && operand : fallback);
    if (text.length > MAX_LENGTH)
      reject(assignment, `the value of ${name} is longer than ${MAX_LENGTH} characters`);
    // An expanded value may still contain a dollar sign that was escaped.
    if (text === value && expanded.has(other!)) break;
  }
  return text;
}

function reject({ locate }: Assignment, problem: string): never {
  throw new ProjectError(problem, 'Remove references that repeat each other.', locate());
}
