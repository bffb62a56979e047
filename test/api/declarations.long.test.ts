import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getTouchingPropertyName } from 'typescript-native/ast';
import { API, ModuleKind } from 'typescript-native/sync';
import { expect, it } from 'vitest';

import { compileVirtualFiles } from '../../tools/build/virtual-program.mjs';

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
  using api = new API();
  const options = { strict: true, module: ModuleKind.NodeNext, types: [] };
  const { program, checker } = compileVirtualFiles(api, [[PROGRAM, text]], options);
  const names = program.getSemanticDiagnostics(PROGRAM).map(({ pos, end }) => text.slice(pos, end));
  expect(names).toEqual(['simTestWith']);
  const name = getTouchingPropertyName(program.getSourceFile(PROGRAM), text.indexOf('toSatisfy'));
  expect(checker.getSymbolAtLocation(name).getDocumentationComment(checker)).toMatch(/\w/);
});
