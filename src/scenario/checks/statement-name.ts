// Names the statement of a stack frame by its text, because any edit may move its line.
// @standard V8's stack traces, and the punctuation of ECMAScript

import { AmbientGuard } from '../../sim/index.ts';
import type { FailurePlace } from '../run/run-result.ts';
import { toProjectPath } from './project-path.ts';

const FRAME = /^\s*at (?:async )?(?:(.*?) \()?((?:file:|\/|[A-Za-z]:\\).*):(\d+):(\d+)\)?$/;
const STRING_OR_COMMENT = /(["'`])(?:\\.|(?!\1)[^\\\n])*\1|\/\/.*|\/\*.*?\*\//g;
const MAX_LINES = 6;
/** A bundle without a source map has very long lines. */
const MAX_LENGTH = 200;

/**
 * Returns the place of a statement and its callers, which survives an edit and a move of the project.
 * @param entry The entry file of the service, or else the file of the outermost caller.
 */
export function locateStatements(frames: readonly string[], entry?: string): FailurePlace {
  const files = frames
    .flatMap((frame) => findScript(frame) ?? [])
    .map((file) => toProjectPath(file, entry));
  return {
    function: frames.map(nameStatement).join(' from '),
    ...(files.length > 0 && { file: files.join(' from ') }),
  };
}

export function findScript(frame: string): string | undefined {
  const script = FRAME.exec(frame)?.[2];
  // The report page includes this file, so it cannot import the modules of Node.js.
  return script?.startsWith('file:') === true
    ? process.getBuiltinModule('node:url').fileURLToPath(script)
    : script;
}

/** For example "loadCart (cart.js) `return cart.items.length`". */
function nameStatement(frame: string): string {
  const name = findFunctionName(frame);
  const path = findScript(frame);
  if (path === undefined) return name ?? 'anonymous';
  const [, , , line, column] = FRAME.exec(frame)!;
  const file = path.split(/[/\\]/).at(-1)!;
  const owner = name === undefined ? file : `${name} (${file})`;
  const [lines, index] = [readLines(path), Number(line) - 1];
  if (index >= lines.length) return owner;
  const part = lines[index]!.slice(0, Number(column) - 1).split(';').length - 1;
  const text = readStatement(lines, index, part);
  const duplicates = lines
    .slice(0, index)
    .filter(
      (one, at) => one.trim() === lines[index]!.trim() && readStatement(lines, at, part) === text,
    );
  return `${owner} \`${text}\`${duplicates.length === 0 ? '' : ` #${duplicates.length + 1}`}`;
}

/** Omits the receiver, which depends on the caller and on the release of Node.js. */
export function findFunctionName(frame: string): string | undefined {
  const name = /^\s*at (?:async )?(?:new )?(.*?)(?: \[as .*?\])? \(/.exec(frame)?.[1];
  const own = name?.replace(/^(?:[\w$]+\.)+/, '');
  return own === '<anonymous>' ? undefined : own;
}

/** Returns the lines without their comments, or none if the file cannot be read. */
function readLines(path: string): string[] {
  try {
    return AmbientGuard.runUnguarded(() =>
      process.getBuiltinModule('node:fs').readFileSync(path, 'utf8'),
    )
      .replaceAll(STRING_OR_COMMENT, (text) =>
        text.startsWith('/') ? ' '.repeat(text.length) : text,
      )
      .split('\n');
  } catch {
    return [];
  }
}

/**
 * Joins the lines of a wrapped call, but leaves out the body of a callback.
 * @param part The number of semicolons before the statement in its line.
 */
function readStatement(lines: readonly string[], index: number, part: number): string {
  let text = lines[index]!.split(';')[part] ?? '';
  const countOpen = (): number => {
    const code = text.replaceAll(STRING_OR_COMMENT, '');
    return code.split('(').length - code.split(')').length;
  };
  const listCode = (some: readonly string[]): string[] =>
    some.filter((one) => one.trim() !== '').slice(0, MAX_LINES);
  const isWrapped = /^\s*[.)]/.test(text);
  for (const line of isWrapped ? listCode(lines.slice(0, index).reverse()) : [])
    if (/^\s*[.)]/.test(text) || countOpen() < 0) text = `${line} ${text}`;
  for (const line of lines[index]!.includes(';') ? [] : listCode(lines.slice(index + 1)))
    if (countOpen() > 0 && !/(?:=>|\))\s*\{\s*$/.test(text)) text += ` ${line}`;
  return text
    .trim()
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<=[([]) |,? (?=[)\]])|,(?= \})| (?=\.\w)|[;,]$/g, '')
    .replaceAll('"', "'")
    .slice(0, MAX_LENGTH);
}
