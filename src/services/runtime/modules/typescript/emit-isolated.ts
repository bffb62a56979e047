import { createRequire } from 'node:module';
import { stripVTControlCharacters } from 'node:util';

import type { Emitted, Output, Project } from './compile-job.ts';
import { emitEach } from './emit-typescript.ts';

/** The function that SWC and esbuild both export, with different options. */
interface Transformer {
  transformSync(source: string, options: object): { code: string; map: string };
}

interface EsbuildFailure {
  readonly errors?: readonly { text: string; location: { line: number; column: number } | null }[];
}

export function emitWithSwc(project: Project, sources: ReadonlyMap<string, string>): Emitted {
  const swc = createRequire(import.meta.url)(project.compiler.folder) as Transformer;
  const { options } = project;
  const emit = (path: string, source: string): Output => {
    try {
      const { code, map } = swc.transformSync(source, {
        filename: path,
        swcrc: false,
        sourceMaps: true,
        inputSourceMap: false,
        isModule: 'unknown',
        // Allows `import x = require()`, which the default format rejects.
        module: { type: /=\s*require\(|^export\s*=/m.test(source) ? 'commonjs' : 'es6' },
        jsc: {
          target: 'es2022',
          parser: { syntax: 'typescript', tsx: path.endsWith('x'), decorators: true },
          keepClassNames: true,
          experimental: { keepImportAttributes: true },
          transform: {
            ...(options.experimentalDecorators
              ? { legacyDecorator: true, decoratorMetadata: options.emitDecoratorMetadata }
              : { decoratorVersion: '2022-03' }),
            useDefineForClassFields: options.useDefineForClassFields,
            verbatimModuleSyntax: options.verbatimModuleSyntax,
            react: {
              runtime: options.jsx === 'react' ? 'classic' : 'automatic',
              pragma: options.jsxFactory,
              pragmaFrag: options.jsxFragmentFactory,
              importSource: options.jsxImportSource,
            },
          },
        },
      });
      return { code, map };
    } catch (error) {
      // SWC reports a syntax error only as text: the message, then the lines with a marker.
      const text = stripVTControlCharacters(error instanceof Error ? error.message : String(error));
      const problem = /^\s*[x×] (.*)/m.exec(text)?.[1];
      const place = /^ *(\d+) [|│].*\n *[:·] ( *)/m.exec(text);
      if (problem === undefined) throw error;
      return { problem, line: Number(place?.[1] ?? 1), column: place?.[2]?.length ?? 0 };
    }
  };
  return { outputs: emitEach(sources, emit), inputs: [] };
}

export function emitWithEsbuild(project: Project, sources: ReadonlyMap<string, string>): Emitted {
  const esbuild = createRequire(import.meta.url)(project.compiler.folder) as Transformer;
  const emit = (path: string, source: string): Output => {
    try {
      const { code, map } = esbuild.transformSync(source, {
        loader: path.endsWith('x') ? 'tsx' : 'ts',
        target: 'es2022',
        supported: { 'import-attributes': true },
        sourcemap: 'external',
        tsconfigRaw: { compilerOptions: project.options },
      });
      return { code, map };
    } catch (error) {
      const [first] = (error as EsbuildFailure).errors ?? [];
      if (first?.location == null) throw error;
      return { problem: first.text, line: first.location.line, column: first.location.column };
    }
  };
  return { outputs: emitEach(sources, emit), inputs: [] };
}
