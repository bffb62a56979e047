import { visible } from '../../../util/index.ts';

const MAX_WIDTH = 100;
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;

/** A JavaScript expression inside a value that {@link formatValue} prints. */
export class Code {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** A function call inside a value that {@link formatValue} prints. */
export class Call {
  readonly callee: string;
  readonly args: readonly unknown[];

  constructor(callee: string, ...args: readonly unknown[]) {
    this.callee = callee;
    this.args = args;
  }
}

export function quote(text: string): string {
  return `'${escapeText(text, /[\\']/g)}'`;
}

function escapeText(text: string, special: RegExp): string {
  return visible(text.replace(special, '\\$&'));
}

/** Joins text and expressions into a template literal, or into a string if there is only text. */
export function joinText(...parts: readonly (string | Code)[]): string | Code {
  if (parts.every((part) => typeof part === 'string')) return parts.join('');
  const escaped = parts.map((part) => {
    if (typeof part === 'string') return escapeText(part, /[\\`$]/g);
    return part.text.startsWith('`') ? part.text.slice(1, -1) : `\${${part.text}}`;
  });
  return new Code(`\`${escaped.join('')}\``);
}

/** Returns the expression that reads `path` from `object`. */
export function formatAccess(object: string, path: readonly (string | number)[]): string {
  const steps = path.map((key) => {
    if (typeof key === 'number') return key < 0 ? `.at(${key})` : `[${key}]`;
    return IDENTIFIER.test(key) ? `.${key}` : `[${quote(key)}]`;
  });
  return object + steps.join('');
}

export function formatKey(key: string): string {
  // In an object literal, a plain `__proto__` key would set the prototype.
  if (key === '__proto__') return `[${quote(key)}]`;
  return IDENTIFIER.test(key) ? key : quote(key);
}

/** Returns the lines of a comment. Line breaks in `text` are escaped, so none of it becomes code. */
export function formatComment(text: string, indent: string): string[] {
  const lines: string[] = [];
  for (const word of visible(text).split(' ')) {
    const last = lines.at(-1);
    if (last === undefined || last.length + word.length >= MAX_WIDTH)
      lines.push(`${indent}// ${word}`);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}

/** Prints `before`, the value and `after` on one line if they fit, and otherwise on several. */
export function formatValue(value: unknown, indent: string, before = '', after = ''): string[] {
  const line = `${indent}${before}${formatInline(value)}${after}`;
  const group = toGroup(value);
  if (line.length <= MAX_WIDTH || group === null || group.items.length === 0) return [line];
  const last = value instanceof Call ? value.args.at(-1) : undefined;
  const others = group.items.slice(0, -1).map(([, item]) => item);
  // A call's only object or call opens on the line of the call.
  if (
    toGroup(last) !== null &&
    !Array.isArray(last) &&
    others.every((one) => toGroup(one) === null)
  ) {
    const start = before + group.open + others.map((one) => `${formatInline(one)}, `).join('');
    const lines = formatValue(last, indent, start, group.close + after);
    if (lines[0]!.length <= MAX_WIDTH && lines[0]!.endsWith('{')) return lines;
  }
  return [
    `${indent}${before}${group.open}`,
    ...group.items.flatMap(([key, item]) => formatValue(item, `${indent}  `, key, ',')),
    `${indent}${group.close}${after}`,
  ];
}

function formatInline(value: unknown): string {
  if (value instanceof Code) return value.text;
  if (typeof value === 'string') return quote(value);
  const group = toGroup(value);
  if (group === null) return String(value);
  const items = group.items.map(([key, item]) => key + formatInline(item)).join(', ');
  const space = group.open === '{' && items !== '' ? ' ' : '';
  return `${group.open}${space}${items}${space}${group.close}`;
}

interface Group {
  readonly open: string;
  readonly items: readonly (readonly [key: string, value: unknown])[];
  readonly close: string;
}

function toGroup(value: unknown): Group | null {
  if (typeof value !== 'object' || value === null || value instanceof Code) return null;
  if (value instanceof Call)
    return { open: `${value.callee}(`, items: value.args.map((item) => ['', item]), close: ')' };
  if (Array.isArray(value))
    return { open: '[', items: value.map((item) => ['', item]), close: ']' };
  const entries = Object.entries(value).filter(([, item]) => item !== undefined);
  return {
    open: '{',
    items: entries.map(([key, item]) => [
      item instanceof Code && item.text === key ? '' : `${formatKey(key)}: `,
      item,
    ]),
    close: '}',
  };
}
