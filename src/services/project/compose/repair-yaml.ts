// Docker Compose's YAML parser accepts some text that the specification forbids. This file rewrites
// such text to valid YAML with the same values and line numbers.

const QUOTED = String.raw`"(?:\\[^]|[^"\\])*"|'(?:''|[^'])*'`;
const KEY = String.raw`(?:"[^"\n]*"|'[^'\n]*'|[^\s"'[{#](?:(?! #)[^\n])*?)[ \t]*:(?=\s|$)[ \t]*`;
/** The part of a line in front of its value. The first group is as wide as the value's parent. */
const LINE_START = new RegExp(
  String.raw`( *(?:[-?] +(?=[-?] |${KEY}))*)((?:[-?] +)?(?:${KEY})?)(?:[&!]\S*[ \t]*)*`,
  'y',
);
/** A quote inside a plain value does not open a string. */
const FLOW_TOKEN = new RegExp(
  String.raw`${QUOTED}|#[^\n]*|\s+|[[\]{},:]|[&!][^\s[\]{},]*|(?:[^\s[\]{},:]|:(?![\s[\]{},])|[ \t]+(?=[^\s#]))+`,
  'y',
);

export function repairYaml(text: string): string {
  let repaired = '';
  let offset = 0;
  let parentIndent = -1;
  while (offset < text.length) {
    LINE_START.lastIndex = offset;
    const [start, margin, parent] = LINE_START.exec(text)!;
    if (parent !== '') parentIndent = margin!.length;
    const from = offset + start.length;
    const first = text[from] ?? '\n';
    const valueEnd = '"\'[{'.includes(first) ? findFlowEnd(text, from) : from;
    if (valueEnd < 0) break;
    const lineEnd = findLineEnd(text, valueEnd);
    const rest = text.slice(valueEnd, lineEnd);
    repaired += start + repairFlow(text.slice(from, valueEnd), parentIndent + 1);
    if (valueEnd > from) repaired += rest.replace(/^#/, ' #');
    else repaired += rest.replace(/^([|>][\d+-]*)#/, '$1 #');
    // The further lines of a block or plain value may look like anything.
    const isText = valueEnd === from && !/^\s*(?:#|$)|^(?:---|\.\.\.)\s/.test(rest);
    offset = isText ? findBlockEnd(text, lineEnd, parentIndent) : lineEnd;
    repaired += text.slice(lineEnd, offset);
  }
  return repaired + text.slice(offset);
}

function findLineEnd(text: string, from: number): number {
  return text.indexOf('\n', from) + 1 || text.length;
}

function findBlockEnd(text: string, from: number, parentIndent: number): number {
  let offset = from;
  for (let end; offset < text.length; offset = end) {
    end = findLineEnd(text, offset);
    const indent = text.slice(offset, end).search(/\S/);
    if (indent >= 0 && indent <= parentIndent) break;
  }
  return offset;
}

/** Returns the end of the quoted value or bracketed collection at `from`, or -1 if it has none. */
function findFlowEnd(text: string, from: number): number {
  let depth = 0;
  FLOW_TOKEN.lastIndex = from;
  do {
    const [token] = FLOW_TOKEN.exec(text) ?? [];
    if (token === undefined) return -1;
    if (/^["']/.test(token) && (token.length === 1 || !token.endsWith(token[0]!))) return -1;
    if (token === '[' || token === '{') depth += 1;
    if (token === ']' || token === '}') depth -= 1;
  } while (depth > 0);
  return FLOW_TOKEN.lastIndex;
}

/** Indents the further lines, puts a space before each comment, quotes `-`, and removes the escape `\'`. */
function repairFlow(flow: string, indent: number): string {
  return flow
    .replaceAll(new RegExp(FLOW_TOKEN.source, 'g'), (token) => {
      if (token.startsWith('#')) return ` ${token}`;
      if (token === '-') return '"-"';
      if (!token.startsWith('"')) return token;
      return token.replaceAll(/\\[^]/g, (escape) => (escape === "\\'" ? "'" : escape));
    })
    .replaceAll(/\n( *)/g, (_, margin: string) => `\n${margin.padEnd(indent)}`);
}
