import luaparse from 'luaparse';

/** A node of luaparse's syntax tree. */
export interface Syntax {
  readonly type: string;
  readonly range: readonly [start: number, end: number];
  readonly loc: { readonly start: { readonly line: number } };
  readonly [field: string]: unknown;
}

/** @throws Error with a `line` property if the text is not valid Lua 5.1. */
export function parse(text: string): readonly Syntax[] {
  const chunk = luaparse.parse(text, {
    luaVersion: '5.1',
    encodingMode: 'pseudo-latin1',
    comments: false,
    locations: true,
    ranges: true,
  });
  return chunk.body;
}
