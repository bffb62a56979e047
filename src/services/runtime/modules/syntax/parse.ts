// The two methods below are all that `import source` needs. The plugin acorn-import-phases would
// also accept `import defer`, which V8 rejects.

import { type Node, Parser, type Program, tokenizer } from 'acorn';

import { syntaxErrorAt } from '../module-error.ts';

/** The members of Acorn's parser that its plugins use. */
interface ParserInternals {
  readonly input: string;
  /** The end of the current token. */
  readonly end: number;
  next(): void;
  isContextual(word: string): boolean;
  parseImportSpecifiers(): Node[];
  parseImportDefaultSpecifier(): Node;
  parseImportMeta(node: Node): Node;
  parseDynamicImport(node: Node): Node;
}

const BaseParser = Parser as unknown as new () => ParserInternals;

/** Parses source phase imports. The specifier of `import source x` gets the field `phase`. */
class SourcePhaseParser extends BaseParser {
  override parseImportSpecifiers(): Node[] {
    // In `import source from 'x'`, the word is an ordinary name.
    if (!this.isContextual('source') || peek(this)[1] !== 'from')
      return super.parseImportSpecifiers();
    this.next();
    return [Object.assign(this.parseImportDefaultSpecifier(), { phase: 'source' })];
  }

  override parseImportMeta(node: Node): Node {
    if (peek(this).join('') !== 'source(') return super.parseImportMeta(node);
    this.next();
    this.next();
    Reflect.deleteProperty(node, 'meta');
    return this.parseDynamicImport(node);
  }
}

/** Returns the text of the two tokens after the current one, if the first is a name. */
function peek({ input, end }: ParserInternals): string[] {
  const rest = input.slice(end);
  const tokens = tokenizer(rest, { ecmaVersion: 'latest' });
  const first = tokens.getToken();
  const name = rest.slice(first.start, first.end);
  if (first.type.label !== 'name' || name === 'meta') return [];
  const second = tokens.getToken();
  return [name, rest.slice(second.start, second.end)];
}

export function parseProgram(
  source: string,
  file: string,
  sourceType: 'module' | 'commonjs' | 'script',
): Program {
  try {
    return (SourcePhaseParser as unknown as typeof Parser).parse(source, {
      ecmaVersion: 'latest',
      sourceType,
      allowReturnOutsideFunction: sourceType !== 'module',
    });
  } catch (error) {
    const { loc, message } = error as { loc?: { line: number; column: number }; message: string };
    if (loc === undefined) throw error;
    throw syntaxErrorAt(message.replace(/ \(\d+:\d+\)$/, ''), file, source, loc.line, loc.column);
  }
}
