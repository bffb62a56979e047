export function toOneLine(text: string): string {
  return text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
}

/** Returns the text on one line, and cuts it off after `maxLength` characters. */
export function cutToLine(text: string, maxLength: number): string {
  const line = toOneLine(text);
  return line.length > maxLength ? `${line.slice(0, maxLength)}...` : line;
}
