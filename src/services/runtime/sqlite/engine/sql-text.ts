const BLANK = /[ \t-\r;]+|--[^\n]*|\/\*[^]*?(?:\*\/|$)/y;

/** Removes the whitespace, semicolons and comments that precede a statement. */
export function skipBlanks(sql: string): string {
  let start = 0;
  for (BLANK.lastIndex = 0; BLANK.test(sql);) start = BLANK.lastIndex;
  return sql.slice(start);
}
