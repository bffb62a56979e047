import { dirname, join } from 'node:path';

import { readManifest } from '../../../project/files/index.ts';
import { listAncestors } from '../../../../util/index.ts';
import type { EmitOptions, InstalledCompiler, Project } from './compile-job.ts';
import { toStrings } from './config-json.ts';
import { findPackage, type SourceFiles } from './source-files.ts';
import type { TsConfig } from './tsconfig.ts';

/** In order of preference. Only TypeScript derives decorator metadata from imported types. */
const COMPILERS = ['typescript', '@swc/core', 'esbuild'] as const;

/** Returns the first installed compiler that supports the config. */
export function findCompiler(
  files: SourceFiles,
  folder: string,
  config: TsConfig | null,
): InstalledCompiler | null {
  for (const name of COMPILERS) {
    if (name === 'esbuild' && config?.options['emitDecoratorMetadata'] === true) continue;
    const found = findPackage(files, name, folder);
    const version = found === null ? undefined : readManifest(found, files)?.version;
    if (found !== null && typeof version === 'string') return { name, folder: found, version };
  }
  return null;
}

export function getEmitOptions(
  config: TsConfig | null,
  compiler: InstalledCompiler | null,
): EmitOptions {
  const getFlag = (name: string): boolean | undefined => {
    const value = config?.options[name];
    return typeof value === 'boolean' ? value : undefined;
  };
  const getText = (name: string): string | undefined => toStrings(config?.options[name])[0];
  // TypeScript 6 changed the defaults of `target` and `strict`.
  const hasOldDefaults = compiler?.name === 'typescript' && Number.parseInt(compiler.version) < 6;
  const isOldByDefault =
    config !== null && hasOldDefaults && !/^node/i.test(getText('module') ?? '');
  const target = getText('target') ?? (isOldByDefault ? 'es5' : 'esnext');
  const experimentalDecorators = getFlag('experimentalDecorators') ?? false;
  const paths = { ...config?.paths };
  if (config?.baseUrl != null) paths['*'] = [...(paths['*'] ?? []), join(config.baseUrl, '*')];
  return {
    useDefineForClassFields:
      getFlag('useDefineForClassFields') ?? !/^es(?:[356]|201\d|202[01])$/i.test(target),
    experimentalDecorators,
    emitDecoratorMetadata: experimentalDecorators && getFlag('emitDecoratorMetadata') === true,
    verbatimModuleSyntax: getFlag('verbatimModuleSyntax') ?? false,
    strictNullChecks: getFlag('strictNullChecks') ?? getFlag('strict') ?? !hasOldDefaults,
    jsx: /^react-jsx/i.test(getText('jsx') ?? '') ? 'react-jsx' : 'react',
    jsxFactory: getText('jsxFactory'),
    jsxFragmentFactory: getText('jsxFragmentFactory'),
    jsxImportSource: getText('jsxImportSource'),
    customConditions: toStrings(config?.options['customConditions']),
    paths,
  };
}

export function describeProject(
  files: SourceFiles,
  path: string,
  config: TsConfig | null,
  compiler: InstalledCompiler,
): Project {
  const from = dirname(config?.path ?? path);
  const scope = listAncestors(from).find((folder) => readManifest(folder, files) !== null);
  return {
    compiler,
    folder: config === null ? (scope ?? from) : from,
    configPath: config?.path ?? null,
    outDir: config?.outDir ?? null,
    isEsModulePackage: scope !== undefined && readManifest(scope, files)?.type === 'module',
    options: getEmitOptions(config, compiler),
  };
}
