// Overview: Decides what kind of module a URL names, and checks the attributes of its import, by
// the rules and with the error codes of Node.js.

import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

import { moduleError } from './module-error.ts';

/** The syntax or the package of a `script` decides whether it is CommonJS or an ES module. */
export type ModuleFormat = 'builtin' | 'script' | 'json' | 'wasm' | 'addon';
/** The clause `with { type: 'json' }`. */
export type ImportAttributes = Readonly<Record<string, string>>;

const FORMATS: Readonly<Record<string, ModuleFormat>> = {
  '.json': 'json',
  '.wasm': 'wasm',
  '.node': 'addon',
};
const JAVASCRIPT_TYPE = /^\s*(?:text|application)\/javascript\s*$/i;

/** With `allowsJsx`, the extensions that only a compiler knows are scripts too. */
export function getModuleFormat(url: string, allowsJsx: boolean): ModuleFormat {
  if (url.startsWith('node:')) return 'builtin';
  if (url.startsWith('data:')) return getDataFormat(url);
  if (!url.startsWith('file:')) {
    const schemes = /^https?:/.test(url) ? 'file and data' : 'file, data, and node';
    throw moduleError(
      'ERR_UNSUPPORTED_ESM_URL_SCHEME',
      `Only URLs with a scheme in: ${schemes} are supported by the default ESM loader. Received protocol '${new URL(url).protocol}'`,
    );
  }
  const path = fileURLToPath(url);
  const extension = extname(path);
  if (/^(?:\.[cm]?[jt]s)?$/.test(extension) || (allowsJsx && /^\.[jt]sx$/.test(extension)))
    return 'script';
  const format = FORMATS[extension];
  if (format !== undefined) return format;
  throw moduleError(
    'ERR_UNKNOWN_FILE_EXTENSION',
    `Unknown file extension "${extension}" for ${path}`,
    TypeError,
  );
}

function getDataFormat(url: string): ModuleFormat {
  if (!url.includes(',')) throw moduleError('ERR_INVALID_URL', 'Invalid URL', TypeError);
  const type = /^([^/]+\/[^;,]+)(?:;[^,]*)?,/.exec(new URL(url).pathname)?.[1] ?? null;
  if (JAVASCRIPT_TYPE.test(type ?? '')) return 'script';
  if (type === 'application/json') return 'json';
  if (type === 'application/wasm') return 'wasm';
  throw moduleError(
    'ERR_UNKNOWN_MODULE_FORMAT',
    `Unknown module format: ${type} for URL ${url}`,
    RangeError,
  );
}

/** Returns the content of a normalized `data:` URL, which has only ASCII characters. */
export function readDataUrl(url: string): Buffer<ArrayBuffer> {
  const comma = url.indexOf(',');
  const body = url
    .slice(comma + 1)
    .replace(/#.*/, '')
    .replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  return Buffer.from(body, /; *base64 *$/i.test(url.slice(0, comma)) ? 'base64' : 'latin1');
}

export function checkAttributes(
  url: string,
  format: ModuleFormat,
  attributes: ImportAttributes,
): void {
  const { type } = attributes;
  const fail = (code: string, message: string): never => {
    throw moduleError(`ERR_IMPORT_ATTRIBUTE_${code}`, message, TypeError);
  };
  const unsupported = (key: string): never =>
    fail(
      'UNSUPPORTED',
      `Import attribute "${key}" with value "${attributes[key]}" is not supported in ${url}`,
    );
  for (const key of Object.keys(attributes)) if (key !== 'type') unsupported(key);
  if (format === 'addon' || type === (format === 'json' ? 'json' : undefined)) return;
  if (type === undefined)
    fail(
      'MISSING',
      `Module "${url}" needs an import attribute of "type: json". Write: import data from '…' with { type: 'json' }`,
    );
  if (type !== 'json') unsupported('type');
  fail('TYPE_INCOMPATIBLE', `Module "${url}" is not of type "json"`);
}

/** Reads the second argument of `import()`, with the errors of V8. */
export function readImportOptions(options: unknown): ImportAttributes {
  if (options === undefined) return {};
  if (Object(options) !== options)
    throw new TypeError('The second argument to import() must be an object');
  const { with: attributes = {} } = options as { readonly with?: unknown };
  if (Object(attributes) !== attributes) throw new TypeError("The 'with' option must be an object");
  const entries = Object.entries(attributes as object);
  if (entries.some(([, value]) => typeof value !== 'string'))
    throw new TypeError('Import attribute value must be a string');
  return Object.fromEntries(entries);
}
