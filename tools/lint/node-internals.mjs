// Fails on a use of private parts of Node.js outside src/services/node-internals, so that a new release can
// only break that folder. Run by `npm run lint`; `node tools/lint/node-internals.mjs <folder>`
// checks another source folder.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

import { nodesIn } from '../syntax-tree.mjs';

/**
 * Properties with a leading underscore are private by convention. These are not private parts of
 * Node.js.
 */
const NOT_PRIVATE = new Set([
  // Documented for subclasses of `v8.Deserializer`.
  '_readHostObject',
  // Used by Express 4 and hapi.
  '_router',
  '_core',
  // Documented for implementers of streams.
  '_construct',
  '_destroy',
  '_final',
  '_flush',
  '_read',
  '_transform',
  '_write',
  '_writev',
  // Used by zod and by MongoDB documents.
  '_zod',
  '_def',
  '_id',
  // Used by express-validator and @nestjs/swagger.
  '_validationContexts',
  '_validationErrors',
  '_OPENAPI_METADATA_FACTORY',
]);
/**
 * splitbrain's own CommonJS loader has the same private members as Node's, because packages use
 * them.
 */
const OWN_LOADER =
  /^_(?:cache|compile|extensions|load|nodeModulePaths|resolveFilename|resolveLookupPaths)$/;
const INTERNAL_MODULE = /^(?:node:)?(?:internal\/|_(?:http|stream|tls)_)/;

/** Returns the private name that this syntax node uses, if any. */
function findPrivateName(node, file) {
  if (node.type === 'Literal' && INTERNAL_MODULE.test(String(node.value))) return node.value;
  const isReflection = node.type === 'CallExpression' && node.callee.object?.name === 'Reflect';
  if (node.type !== 'MemberExpression' && !isReflection) return undefined;
  const [owner, key] = isReflection ? node.arguments : [node.object, node.property];
  const name = String(isReflection || node.computed ? key?.value : key.name);
  if (name === 'binding' && nodesIn(owner).some((part) => part.name === 'process'))
    return 'process.binding';
  if (!/^_[a-z]/i.test(name) || NOT_PRIVATE.has(name)) return undefined;
  return file.startsWith(join('services', 'runtime', sep)) && OWN_LOADER.test(name)
    ? undefined
    : name;
}

const ALLOWED = [join('services', 'node-internals', sep), join('sim', 'host', sep)];

const root = process.argv[2] ?? 'src';
for (const file of readdirSync(root, { recursive: true }).map(String).sort()) {
  if (!file.endsWith('.ts') || ALLOWED.some((folder) => file.startsWith(folder))) continue;
  const path = join(root, file);
  const text = readFileSync(path, 'utf8');
  if (!/\b_\w|internal\/|binding/.test(text)) continue;
  for (const node of nodesIn(parseAst(text, { lang: 'ts' }, path))) {
    const name = findPrivateName(node, file);
    if (name === undefined) continue;
    const line = text.slice(0, node.start).split('\n').length;
    console.error(
      `${path}:${line}: ${name} is private to Node.js. Move this use to src/services/node-internals.`,
    );
    process.exitCode = 1;
  }
}
