import type { AnyNode, Program } from 'acorn';

import { countLeading } from '../../../../util/index.ts';
import { formatUserFile } from '../../call-site-tracker.ts';
import { loadLookup, type ModuleSource } from '../service-script.ts';
import type { PositionLookup } from '../source-maps/source-map.ts';
import { TextLines } from '../source-maps/text-lines.ts';
import { Edits, type Shift } from '../syntax/edits.ts';
import { parseProgram } from '../syntax/parse.ts';
import { findHandlers, type HandlerKind, type HandlerSyntax } from './find-handlers.ts';

/** An error handler in the code as the user wrote it. Lines and columns count from 1. */
export interface ErrorHandler {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly kind: HandlerKind;
}

/** A file in which handler number `n` calls `PROBE(n)` when it starts. */
export interface ProbedSource extends ModuleSource {
  readonly handlers: readonly ErrorHandler[];
}

export const PROBE = 'splitbrain_probe';
/** Encloses all inserted text, which has no line break. */
const MARK = `/*${PROBE}*/`;
const INSERTED = new RegExp(`/\\*${PROBE}\\*/.*?/\\*${PROBE}\\*/`, 'g');
const ASSERTION = /\b(?:assert|strict|ok)\)?\(/;
/** The average line of minified code is longer, and a line number says nothing about it. */
const MAX_LINE_LENGTH = 500;

/** Returns null if the file has no error handler of the user's, or is not valid JavaScript. */
export function addProbes(source: ModuleSource): ProbedSource | null {
  const { path, code } = source;
  const lines = new TextLines(code);
  const isMinified = code.length > MAX_LINE_LENGTH * lines.starts.length;
  if (code.includes(PROBE) || (isMinified && loadLookup(source) === null)) return null;
  const program = tryParse(code, path);
  const found = program === null ? [] : findHandlers(program);
  if (found.length === 0) return null;
  const locate: PositionLookup =
    loadLookup(source) ?? ((position) => ({ file: path, ...position }));
  const handlers: ErrorHandler[] = [];
  const probed: HandlerSyntax[] = [];
  for (const syntax of found) {
    // A compiler's helpers have no source, and a bundle may contain packages.
    const place = locate(lines.toPosition(syntax.offset));
    const file = place === null ? null : formatUserFile(place.file);
    if (place === null || file === null || precedesAssertion(syntax.body, code, lines)) continue;
    handlers.push({ file, line: place.line + 1, column: place.column + 1, kind: syntax.kind });
    probed.push(syntax);
  }
  if (handlers.length === 0) return null;
  const edits = insertProbes(code, probed);
  const probedCode = edits.toString();
  const probedLines = new TextLines(probedCode);
  const shifts = edits.listShifts();
  return {
    ...source,
    code: probedCode,
    handlers,
    lookup: (position) =>
      locate(lines.toPosition(toOriginalOffset(probedLines.toOffset(position), shifts))),
  };
}

/** Returns the text of a function as the user wrote it. */
export function removeProbes(text: string): string {
  return text.includes(MARK) ? text.replaceAll(INSERTED, '') : text;
}

/** The probes add no branch, which a coverage tool would report as the user's. */
function insertProbes(code: string, handlers: readonly HandlerSyntax[]): Edits {
  const edits = new Edits(code);
  const insert = (offset: number, text: string): void => {
    edits.insert(offset, MARK + text + MARK);
  };
  // If two handlers end together, the inner one must be closed first.
  for (const [index, { body }] of [...handlers.entries()].reverse()) {
    const call = `${PROBE}(${index})`;
    if (body.type === 'BlockStatement') {
      const directive = body.body.findLast(isDirective);
      insert(directive?.end ?? body.start + 1, `;${call};`);
    } else {
      const isStatement = /(?:Statement|Declaration)$/.test(body.type);
      insert(body.start, isStatement ? `{${call};` : `(${call},`);
      insert(body.end, isStatement ? '}' : ')');
    }
  }
  return edits;
}

/** `assert()` finds the text for its message by its column, which a probe on its line would move. */
function precedesAssertion({ type, start, end }: AnyNode, code: string, lines: TextLines): boolean {
  return (type === 'BlockStatement' ? [start] : [start, end]).some((offset) => {
    const lineEnd = lines.starts[lines.toPosition(offset).line + 1];
    return ASSERTION.test(code.slice(offset, lineEnd));
  });
}

function isDirective(node: AnyNode): boolean {
  return node.type === 'ExpressionStatement' && node.directive !== undefined;
}

function toOriginalOffset(offset: number, shifts: readonly Shift[]): number {
  const shift = shifts[countLeading(shifts, ({ start }) => start <= offset) - 1];
  return shift === undefined ? offset : shift.originalEnd + Math.max(0, offset - shift.end);
}

function tryParse(code: string, path: string): Program | null {
  for (const sourceType of ['module', 'commonjs'] as const) {
    try {
      return parseProgram(code, path, sourceType);
    } catch {
      // If neither form is valid, the loader reports the syntax error.
    }
  }
  return null;
}
