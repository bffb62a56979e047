import { relative, sep } from 'node:path';

import type { AnyNode, Program } from 'acorn';

import { countLeading, getOrCreate, type BranchSite } from '../../../../util/index.ts';
import { formatUserFile } from '../../call-site-tracker.ts';
import { loadLookup, type ModuleSource } from '../service-script.ts';
import type { PositionLookup } from '../source-maps/source-map.ts';
import { TextLines } from '../source-maps/text-lines.ts';
import { Edits, type Shift } from '../syntax/edits.ts';
import { parseProgram } from '../syntax/parse.ts';
import { findBranches, type BranchSyntax } from './find-branches.ts';
import { formatProbe, PROBE, type ProbeForm } from './probe-text.ts';

/** A file in which branch number `n` increments `PROBE[n]` when it starts. */
export interface ProbedSource extends ModuleSource {
  readonly branches: readonly BranchSite[];
}

/** The average line of minified code is longer, and a line number says nothing about it. */
const MAX_LINE_LENGTH = 500;
/** After an expression such as `n++`, these start a new statement. After a probe, they would not. */
const CONTINUATION = /(?:\s|\/\/.*$|\/\*(?:[^*]|\*(?!\/))*\*\/)*[([`]/my;

/** Returns null if the file has no branch of the user's, or is not valid JavaScript. */
export function addProbes(source: ModuleSource): ProbedSource | null {
  const { path, code } = source;
  const lines = new TextLines(code);
  const isMinified = code.length > MAX_LINE_LENGTH * lines.starts.length;
  if (code.includes(PROBE) || (isMinified && loadLookup(source) === null)) return null;
  const program = tryParse(code, path);
  const found = program === null ? [] : findBranches(program, code);
  if (found.length === 0) return null;
  const locate: PositionLookup =
    loadLookup(source) ?? ((position) => ({ file: path, ...position }));
  const sites = locateBranches(
    found.filter((branch) => canProbe(branch, code)),
    (offset) => locate(lines.toPosition(offset)),
  );
  if (sites.size === 0) return null;
  const edits = insertProbes(code, [...sites.keys()]);
  const probedCode = edits.toString();
  const probedLines = new TextLines(probedCode);
  const shifts = edits.listShifts();
  return {
    ...source,
    code: probedCode,
    branches: [...sites.values()],
    lookup: (position) =>
      locate(lines.toPosition(toOriginalOffset(probedLines.toOffset(position), shifts))),
  };
}

/** Leaves out a compiler's helpers, which have no source, and the packages in a bundle. */
function locateBranches(
  branches: readonly BranchSyntax[],
  locate: (offset: number) => ReturnType<PositionLookup>,
): Map<BranchSyntax, BranchSite> {
  const sites = new Map<BranchSyntax, BranchSite>();
  const names = new Map<string, string | null>();
  for (const branch of branches) {
    const { kind, offset, body, parent, priority } = branch;
    const place = locate(offset);
    const file = place && getOrCreate(names, place.file, () => nameFile(place.file));
    if (place === null || file === null) continue;
    const statements = listStatements(body);
    const [first, last] = [(statements[0] ?? body).start, (statements.at(-1) ?? body).end - 1].map(
      (at) => {
        const end = locate(at);
        return Math.max(place.line, end?.file === place.file ? end.line : 0) + 1;
      },
    ) as [number, number];
    const outer = parent === null ? undefined : sites.get(parent);
    sites.set(branch, {
      file,
      id: `${place.line + 1}:${place.column + 1}:${kind}`,
      shape: {
        firstLine: first,
        lastLine: Math.max(first, last),
        priority,
        ...(outer !== undefined && outer.file === file && { parent: outer.id }),
      },
    });
  }
  return sites;
}

function nameFile(path: string): string | null {
  return formatUserFile(path) === null ? null : relative(process.cwd(), path).replaceAll(sep, '/');
}

function listStatements(body: AnyNode): readonly AnyNode[] {
  if (body.type === 'BlockStatement') return body.body;
  return body.type === 'SwitchCase' ? body.consequent : [];
}

function getForm({ kind, body }: BranchSyntax): ProbeForm {
  if (body.type === 'BlockStatement' || body.type === 'SwitchCase') return 'block';
  if (kind === 'conditional') return 'arm';
  return /(?:Statement|Declaration)$/.test(body.type) ? 'statement' : 'result';
}

function canProbe(branch: BranchSyntax, code: string): boolean {
  const form = getForm(branch);
  CONTINUATION.lastIndex = branch.body.end;
  return form === 'block' || form === 'statement' || !CONTINUATION.test(code);
}

function insertProbes(code: string, branches: readonly BranchSyntax[]): Edits {
  const edits = new Edits(code);
  // If two branches end together, the inner one must be closed first.
  for (const [index, branch] of [...branches.entries()].reverse()) {
    const { body } = branch;
    const [before, after] = formatProbe(getForm(branch), index);
    if (body.type === 'BlockStatement')
      edits.insert(body.body.findLast(isDirective)?.end ?? body.start + 1, before);
    else edits.insert((listStatements(body)[0] ?? body).start, before);
    if (after !== '') edits.insert(body.end, after);
  }
  return edits;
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
