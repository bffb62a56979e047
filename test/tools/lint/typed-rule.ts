import { Linter, type ESLint } from 'eslint';
import ts from 'typescript';
import tseslint from 'typescript-eslint';

/** Lints the lines with one rule that needs types, and returns each message's rule and line. */
export function lintLines(plugin: ESLint.Plugin, rule: string, lines: readonly string[]) {
  const file = `${process.cwd()}/sample.ts`;
  const text = lines.join('\n');
  const options = { strict: true, lib: ['lib.es5.d.ts'], types: [] };
  const host = ts.createCompilerHost(options, true);
  const { readFile } = host;
  host.readFile = (name) => (name === file ? text : readFile(name));
  const programs = [ts.createProgram([file], options, host)];
  const config = {
    files: ['*.ts'],
    languageOptions: { parser: tseslint.parser, parserOptions: { programs } },
    plugins: { [plugin.meta.name]: plugin },
    rules: { [rule]: 'error' },
  };
  return new Linter().verify(text, config, file).map(({ ruleId, line }) => [ruleId, line]);
}
