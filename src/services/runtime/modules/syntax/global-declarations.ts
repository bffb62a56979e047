import { blockNames, variableNames } from './declared-names.ts';
import { parseProgram } from './es-module.ts';

/** The names that a script declares at its top level. */
export function findGlobalDeclarations(script: string): string[] {
  try {
    const { body } = parseProgram(script, '', 'script');
    return [...new Set([...blockNames(body), ...body.flatMap((node) => variableNames(node))])];
  } catch {
    return []; // V8 accepted syntax that the parser does not know yet.
  }
}
