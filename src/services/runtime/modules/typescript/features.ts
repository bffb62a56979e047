/** Comments, strings and template literals. */
const NOT_CODE =
  /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^\\'\n])*'|"(?:\\.|[^\\"\n])*"|`(?:\\[^]|[^\\`])*`|\\./g;
const DECORATOR = /(?:^|[\s(){},;])@[\p{ID_Start}$_(]/u;
const ACCESSOR = /(?:^|[\s{;])accessor[ \t]+(?!in\b|of\b|as\b|instanceof\b)[\w$#[]/;
const NAMESPACE = /(?:^|[;{}])[ \t]*(?:export\s+)?(?:namespace|module)[ \t]+[\w$.]+\s*\{/gm;
const AMBIENT_BLOCK = /\bdeclare\s+(?:global|module|namespace)\b[^{;]*\{/g;
const VALUE_DECLARATION = /\b(?:const|let|var|function|class|enum)\s+[\w$[{*]/;
const USING = /(?:^|[\s({;])using[ \t]+[\w$]+\s*(?:[=:]|of\b)/;
/** Its members exist only where a compiler has replaced them with their values. */
export const AMBIENT_ENUM = /\bdeclare\s+const\s+enum\b/;
const CLASS = /\bclass\b/;

/** Syntax that cannot run if its types are only removed. */
export interface Feature {
  readonly name: string;
  readonly line: number;
  /** False if the file can still run when the project has no compiler. */
  readonly isRequired: boolean;
}

/**
 * Returns the first reason to compile a file with the project's compiler, or null. This uses
 * patterns and not a parser, because it runs for every file and a false match only costs time.
 */
export function findFeature(source: string, assignsFields: boolean): Feature | null {
  const code = source.replace(NOT_CODE, blank);
  const at = (name: string, match: RegExpExecArray | null, isRequired: boolean): Feature | null => {
    if (match === null) return null;
    const line = code.slice(0, match.index + match[0].length).split('\n').length;
    return { name, line, isRequired };
  };
  return (
    at('Decorators', DECORATOR.exec(code), true) ??
    at('Auto-accessors', ACCESSOR.exec(code), true) ??
    at('Namespaces that contain values', findValueNamespace(code), true) ??
    at('Ambient const enums', AMBIENT_ENUM.exec(code), false) ??
    // A backtick in a regular expression makes the code after it look like a template literal.
    at('Decorators', /^[ \t]*@[A-Z][\w$]*\(/m.exec(source), false) ??
    at('`using` declarations', USING.exec(code), false) ??
    at('Class fields', assignsFields ? CLASS.exec(code) : null, false)
  );
}

function blank(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

function findValueNamespace(code: string): RegExpExecArray | null {
  const ambient = [...code.matchAll(AMBIENT_BLOCK)].map((match) => findBlock(code, match));
  const found = [...code.matchAll(NAMESPACE)].find((match) => {
    const [start, end] = findBlock(code, match);
    const isAmbient = ambient.some(([from, to]) => from < start && start < to);
    return !isAmbient && VALUE_DECLARATION.test(code.slice(start, end));
  });
  return found ?? null;
}

/** Returns the range of the block whose opening brace ends the match. */
function findBlock(code: string, match: RegExpExecArray): [start: number, end: number] {
  const start = match.index + match[0].length;
  let end = start;
  for (let depth = 1; depth > 0 && end < code.length; end += 1)
    depth += code[end] === '{' ? 1 : code[end] === '}' ? -1 : 0;
  return [start, end];
}
