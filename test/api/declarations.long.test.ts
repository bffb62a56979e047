import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';

const DIST = join(import.meta.dirname, '../../dist');
const PROGRAM = join(DIST, 'program.ts');

it('ships no internal types', () => {
  const files = readdirSync(DIST, { recursive: true }).map(String);
  const text = files
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => readFileSync(join(DIST, file), 'utf8'))
    .join('\n');
  expect(text).toContain('declare function simulate');
  expect(text).not.toMatch(
    /\b(?:CallSiteTracker|BugSearchTask|TcpMachine|EventQueue|ClientDriver)\b/,
  );
});

it('shows documentation and type-only exports in an editor', () => {
  const text = `
    import { runScenario, type Scenario } from './index.js';
    import { simTestWith } from './node-test.js';
    import { historyMatchers } from './vitest.js';
    export const values = [simTestWith, historyMatchers.toSatisfy];
    export const readInternals = (scenario: Scenario) =>
      runScenario(scenario, { seed: '1' }).world.drivers.map((driver) => driver.name);`;
  const read = (file: string) => (file === PROGRAM ? text : ts.sys.readFile(file));
  const service = ts.createLanguageService({
    getScriptFileNames: () => [PROGRAM],
    getScriptVersion: () => '1',
    getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(read(file) ?? ''),
    getCompilationSettings: () => ({ strict: true, module: ts.ModuleKind.NodeNext, types: [] }),
    getCurrentDirectory: () => DIST,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    readFile: read,
    fileExists: (file) => read(file) !== undefined,
  });
  const listNames = (diagnostics: readonly ts.Diagnostic[]) => [
    ...new Set(diagnostics.map(({ start, length }) => text.slice(start, start! + length!))),
  ];
  expect(listNames(service.getSemanticDiagnostics(PROGRAM))).toEqual(['simTestWith']);
  const hover = service.getQuickInfoAtPosition(PROGRAM, text.indexOf('toSatisfy'));
  expect(hover?.documentation).not.toEqual([]);
});
