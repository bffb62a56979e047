import { ProjectError, showPath } from '../../../files/index.ts';
import type { Pair } from './recording.ts';

/** The text between two `###` lines. Its URL is empty if it has no request. */
export interface HttpBlock {
  name: string;
  /** The number of the request line. */
  line: number;
  method: string;
  url: string;
  readonly definitions: Pair[];
  readonly headers: Pair[];
  readonly body: string[];
  readonly scripts: { before: string; after: string };
}

const SEPARATOR = /^\s*###+(.*)/;
const COMMENT = /^(?:#|\/\/)/;
const NAME = /^(?:#+|\/\/)\s*@name[\s=]+(\S+)/;
const DEFINITION = /^@([^\s=]+)\s*=(.*)/;
const REQUEST_LINE =
  /^(?:(GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|TRACE|CONNECT|GRAPHQL|WEBSOCKET|GRPC)\s+(?=\S)|(?=https?:\/\/|\{\{|\/|localhost\b))(.*)/i;
const VERSION = /\sHTTP\/[\d.]+(?: \(Prior Knowledge\))?$/i;
const HEADER = /^([\w!#$%&'*+.^`|~-]+)\s*:(.*)/;
const SCRIPT_START = /^([<>])\s*\{%/;
/** A script in another file, or a file for the response. */
const FILE_DIRECTIVE = /^(?:>>?!?|<>)\s|^<\s.*\.js$/;

/** @throws ProjectError, which never quotes the line, because it may contain a secret. */
export function splitHttpFile(text: string, file: string): HttpBlock[] {
  const lines = text.split('\n');
  const blocks = [createBlock('')];
  let isInBody = false;
  for (let at = 0; at < lines.length; at += 1) {
    const fail = (message: string, fix: string): never => {
      throw new ProjectError(message, fix, `${showPath(file)}:${at + 1}`);
    };
    const block = blocks.at(-1)!;
    const line = lines[at]!.trim();
    const title = SEPARATOR.exec(line)?.[1];
    const direction = SCRIPT_START.exec(line)?.[1];
    if (title !== undefined) {
      blocks.push(createBlock(title.trim()));
      isInBody = false;
    } else if (direction !== undefined) {
      let end = at;
      while (end < lines.length && !lines[end]!.includes('%}')) end += 1;
      if (end === lines.length) fail('the script has no end', 'Close it with %}.');
      const script = lines.slice(at, end + 1).join('\n');
      block.scripts[direction === '<' ? 'before' : 'after'] +=
        `${script.slice(script.indexOf('{%') + 2, script.lastIndexOf('%}'))}\n`;
      at = end;
    } else if (COMMENT.test(line)) block.name = NAME.exec(line)?.[1] ?? block.name;
    else if (DEFINITION.test(line)) {
      const [, name, value] = DEFINITION.exec(line)!;
      block.definitions.push([name!, value!.trim()]);
    } else if (FILE_DIRECTIVE.test(line)) continue;
    else if (block.url === '') {
      if (line === '') continue;
      const [, method = 'GET', url] =
        REQUEST_LINE.exec(line) ??
        fail(
          'expected a request line',
          'Write a method and a URL, such as `GET http://localhost:3000/items`, or start a comment with #.',
        );
      Object.assign(block, {
        line: at + 1,
        method: method.toUpperCase(),
        url: url!.replace(VERSION, '').trim(),
      });
    } else if (isInBody) {
      if (/^(?:GET|POST|PUT|PATCH|DELETE) (?:https?:|\{\{|\/)/.test(line))
        fail('a request starts inside the body of another', 'Put a line with ### between the two.');
      block.body.push(line);
    } else if (line === '') isInBody = true;
    else if (block.headers.length === 0 && /^[?&/]/.test(line))
      block.url += line.replace(VERSION, '');
    else if (block.headers.length === 0 && /[?&]$/.test(block.url) && !HEADER.test(line))
      block.url += line.replace(VERSION, '');
    else {
      const [, name, value] =
        HEADER.exec(line) ??
        fail(
          'expected a header',
          'Write `Name: value`. Put an empty line before a body, and ### before a request.',
        );
      block.headers.push([name!, value!.trim()]);
    }
  }
  return blocks;
}

function createBlock(name: string): HttpBlock {
  const scripts = { before: '', after: '' };
  return { name, line: 0, method: '', url: '', definitions: [], headers: [], body: [], scripts };
}
