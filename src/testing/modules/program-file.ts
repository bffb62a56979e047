import { readFileSync } from 'node:fs';

const IMPORTS = /^\s*import\b[^;]*?from\s*['"][^'"]*['"];?|^.*\brequire\(.*$/gm;
/** What only files for splitbrain have: its name, or the parts of a protocol or of scenarios. */
const FOR_SPLITBRAIN =
  /splitbrain|\bsimTest\b|\bscenarios\b|\bcreateClient\b(?!\s*\([^()]*\)\s*[;.,)\n])/;
const FORWARDS = /^\s*export\b[^;=({]*(?:\{[^}]*\}\s*)?from\s*['"]/m;
const EXPORTS = /^\s*export\b|\bexports\b/m;
const SERVES = /\.listen\(|\bcreateServer\(|\bserve\(/;

/** Whether a file is a program to be simulated, and not a simulation: to import it would start it here. */
export function isProgramFile(file: string): boolean {
  const text = readFileSync(file, 'utf8');
  if (text.includes('splitbrain') || FORWARDS.test(text)) return false;
  const own = text.replaceAll(IMPORTS, '');
  return !FOR_SPLITBRAIN.test(own) && (SERVES.test(own) || !EXPORTS.test(own));
}
