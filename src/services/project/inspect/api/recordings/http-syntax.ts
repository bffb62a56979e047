import { ProjectError, showPath } from '../../../files/index.ts';
import type { Pair } from './recording.ts';

/** One request with its comments and scripts. Its URL is empty if it has no request. */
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
  /** The first mistake. It never quotes the line, which may contain a secret. */
  mistake?: ProjectError;
}

const SEPARATOR = /^\s*###+(.*)/;
const COMMENT = /^(?:#|\/\/)/;
const NAME = /^(?:#+|\/\/)\s*@name[\s=]+(\S+)/;
const DEFINITION = /^@([^\s=]+)\s*=(.*)/;
const REQUEST_LINE =
  /^(?:(GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|TRACE|CONNECT|GRAPHQL|WEBSOCKET|GRPC)\s+(?=\S)|(?=https?:\/\/|\{\{|\/|localhost\b))(.*)/i;
const NEXT_REQUEST = /^(?:GET|POST|PUT|PATCH|DELETE) (?:https?:|\{\{|\/|localhost\b)/;
const VERSION = /\sHTTP\/[\d.]+(?: \(Prior Knowledge\))?$/i;
const HEADER = /^([\w!#$%&'*+.^`|~-]+)\s*:(.*)/;
const SCRIPT_START = /^([<>])\s*\{%/;
/** A script in another file, or a file for the response. */
const FILE_DIRECTIVE = /^(?:>>?!?|<>)\s|^<\s.*\.js$/;

export function splitHttpFile(text: string, file: string): HttpBlock[] {
  const lines = text.split('\n');
  const blocks = [createBlock('')];
  let isInBody = false;
  /** A name below a body belongs to the next request. */
  let pendingName = '';
  for (let at = 0; at < lines.length; at += 1) {
    if (isInBody && NEXT_REQUEST.test(lines[at]!.trim())) {
      blocks.push(createBlock(pendingName));
      isInBody = false;
    }
    const block = blocks.at(-1)!;
    const fail = (message: string, fix: string): void => {
      block.mistake ??= new ProjectError(message, fix, `${showPath(file)}:${at + 1}`);
    };
    const line = lines[at]!.trim();
    const title = SEPARATOR.exec(line)?.[1];
    const direction = SCRIPT_START.exec(line)?.[1];
    if (title !== undefined) {
      blocks.push(createBlock(title.trim()));
      isInBody = false;
    } else if (direction !== undefined) {
      let end = at;
      while (end < lines.length && !lines[end]!.includes('%}')) end += 1;
      if (end === lines.length) {
        fail('the script has no end', 'Close it with %}.');
        continue;
      }
      const script = lines.slice(at, end + 1).join('\n');
      block.scripts[direction === '<' ? 'before' : 'after'] +=
        `${script.slice(script.indexOf('{%') + 2, script.lastIndexOf('%}'))}\n`;
      at = end;
    } else if (COMMENT.test(line)) {
      const name = NAME.exec(line)?.[1];
      if (isInBody) pendingName = name ?? pendingName;
      else block.name = name ?? block.name;
    } else if (DEFINITION.test(line)) {
      const [, name, value] = DEFINITION.exec(line)!;
      block.definitions.push([name!, value!.trim()]);
    } else if (FILE_DIRECTIVE.test(line)) continue;
    else if (block.url === '') {
      if (line === '') continue;
      const [, method = 'GET', url] = REQUEST_LINE.exec(line) ?? [];
      if (url === undefined)
        fail(
          'expected a request line',
          'Write a method and a URL, such as `GET http://localhost:3000/items`, or start a comment with #.',
        );
      else
        Object.assign(block, {
          line: at + 1,
          method: method.toUpperCase(),
          url: url.replace(VERSION, '').trim(),
        });
      pendingName = '';
    } else if (isInBody) block.body.push(line);
    else if (line === '') isInBody = true;
    else if (block.headers.length === 0 && /^[?&/]/.test(line))
      block.url += line.replace(VERSION, '');
    else if (block.headers.length === 0 && /[?&]$/.test(block.url) && !HEADER.test(line))
      block.url += line.replace(VERSION, '');
    else {
      const [, name, value] = HEADER.exec(line) ?? [];
      if (name === undefined)
        fail(
          'expected a header',
          'Write `Name: value`. Put an empty line before a body, and ### before a request.',
        );
      else block.headers.push([name, value!.trim()]);
    }
  }
  return blocks;
}

function createBlock(name: string): HttpBlock {
  const scripts = { before: '', after: '' };
  return { name, line: 0, method: '', url: '', definitions: [], headers: [], body: [], scripts };
}
