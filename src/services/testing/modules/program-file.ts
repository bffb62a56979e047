import { readFileSync } from 'node:fs';

const IMPORTS = /^\s*import\b[^;]*?from\s*['"][^'"]*['"];?|^.*\brequire\(.*$/gm;
/**
 * Matches text that only a splitbrain module contains: the package name, or parts of a protocol or
 * scenario.
 */
const FOR_SPLITBRAIN =
  /splitbrain|\bsimTest\b|\bscenarios\b|\bcreateClient\b(?!\s*\([^()]*\)\s*[;.,)\n])/;
const FORWARDS = /^\s*export\b[^;=({]*(?:\{[^}]*\}\s*)?from\s*['"]/m;
const EXPORTS = /^\s*export\b|\bexports\b/m;
const SERVES = /\.listen\(|\bcreateServer\(|\bserve\(/;

/**
 * Guesses whether a file is an application instead of a simulation. Importing an application would
 * start it for real.
 */
export function isProgramFile(file: string): boolean {
  const text = readFileSync(file, 'utf8');
  if (text.includes('splitbrain') || FORWARDS.test(text)) return false;
  const code = text.replaceAll(IMPORTS, '');
  return !FOR_SPLITBRAIN.test(code) && (SERVES.test(code) || !EXPORTS.test(code));
}
