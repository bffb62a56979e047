import { rejectAt, UnsupportedSetting, type Place, type Text } from './compose-value.ts';
import { addVariables } from '../../../util/index.ts';

/** Returns the value of a variable, or undefined if it is not set. */
export type Variables = (name: string) => Text | undefined;

const REFERENCE = /\$(?:\$|[A-Za-z_]\w*|\{)/;
const BRACED = /^([A-Za-z_]\w*)(?:(:?)([-+?])(.*))?$/s;
const MAX_DEPTH = 32;
/** Variables that refer to each other can double in length with every line. */
const MAX_LENGTH = 1_000_000;
const MAX_TOTAL_LENGTH = 10_000_000;

/** Replaces `$NAME` and every form of `${NAME}` in the values of one file. */
export class Interpolator {
  readonly #variables: Variables;
  #totalLength = 0;

  constructor(variables: Variables) {
    this.#variables = variables;
  }

  interpolate(source: string, place: Place): Text {
    const value = interpolate(source, this.#variables, place);
    this.#totalLength += value.text.length;
    if (this.#totalLength > MAX_TOTAL_LENGTH)
      rejectAt(
        place,
        `the file expands to more than ${MAX_TOTAL_LENGTH} characters`,
        'shorten the values that it repeats',
      );
    return value;
  }
}

function interpolate(source: string, variables: Variables, place: Place, depth = 0): Text {
  let text = '';
  let unset: UnsupportedSetting | undefined;
  let rest = source;
  for (let match = REFERENCE.exec(rest); match !== null; match = REFERENCE.exec(rest)) {
    const isBraced = match[0] === '${';
    const end = isBraced ? findClosingBrace(rest, match.index) + 1 : match.index + match[0].length;
    if (end === 0)
      rejectAt(place, 'a `${` is never closed', 'add the `}`, or write $$ for a dollar sign');
    const body = isBraced ? rest.slice(match.index + 2, end - 1) : match[0].slice(1);
    const value = match[0] === '$$' ? { text: '$' } : evaluate(body, variables, place, depth);
    text += rest.slice(0, match.index) + value.text;
    unset ??= value.unset;
    rest = rest.slice(end);
    if (text.length > MAX_LENGTH)
      rejectAt(place, `the value is longer than ${MAX_LENGTH} characters`, 'shorten it');
  }
  return { text: text + rest, unset };
}

function findClosingBrace(text: string, from: number): number {
  let open = 0;
  for (let at = from; at < text.length; at += 1) {
    if (text[at] === '{') open += 1;
    if (text[at] === '}' && --open === 0) return at;
  }
  // A default value may contain a `{` that is never closed.
  return text.includes('}', from) ? text.lastIndexOf('}') : -1;
}

function evaluate(body: string, variables: Variables, place: Place, depth: number): Text {
  const [, name, colon, operator, operand = ''] = BRACED.exec(body) ?? [];
  // In an environment file, the text may be a part of a password.
  const shown = place.path === '' ? '...' : body.slice(0, 40);
  if (name === undefined || depth > MAX_DEPTH)
    rejectAt(
      place,
      `\${${shown}} is not a valid variable reference`,
      'write ${NAME} or ${NAME:-default}, or write $$ for a dollar sign',
    );
  const value = variables(name);
  const isMissing = value === undefined || (colon === ':' && value.text === '');
  const expandOperand = (): Text => interpolate(operand, variables, place, depth + 1);
  if (operator === '+') return isMissing ? { text: '' } : expandOperand();
  if (!isMissing || operator === '-') {
    const result = isMissing ? expandOperand() : value;
    addVariables([[name, result.text]]);
    return result;
  }
  const reason = operand === '' ? '' : ` (${expandOperand().text})`;
  const message = `the variable ${name} is ${value === undefined ? 'not set' : 'empty'}${reason}`;
  const fix = `set it in the .env file next to the Compose file, in your shell, or with compose: { env: { ${name}: '...' } }`;
  return { text: '', unset: new UnsupportedSetting(place, message, fix, name) };
}

/** Expands variables as a shell does: unset ones are empty, and other syntax is left alone. */
export function expandShellVariables(
  text: string,
  env: Readonly<Record<string, string | undefined>>,
): string {
  return text.replaceAll(
    /\\\$|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?::?([-+])([^{}]*))?\}/g,
    (match, bare?: string, braced?: string, operator?: string, operand = '') => {
      if (match === '\\$') return '$';
      const name = bare ?? braced!;
      const value = Object.hasOwn(env, name) ? (env[name] ?? '') : '';
      const other = (): string => expandShellVariables(operand as string, env);
      if (operator === '+') return value === '' ? '' : other();
      return operator === '-' && value === '' ? other() : value;
    },
  );
}
