/** By a specifier, a path in the package, or the `data:` URL that ts-node documents. */
const LOADER =
  /(?:^|node_modules[\\/]|^data:.*register\(["'])(?:tsx|ts-node|ts-node-maintained|@swc-node[\\/]register|@swc[\\/]register|@oxc-node[\\/]core|esbuild-register|sucrase[\\/]register|jiti[\\/](?:lib[\\/]jiti-)?register|tsimp)(?:[\\/."']|$)/;

/** Returns true for a module that makes Node.js compile TypeScript, as the module loader can. */
export function isTypeScriptLoader(name: string): boolean {
  return LOADER.test(name);
}
