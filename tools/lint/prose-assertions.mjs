// Fails when a test expects a sentence of the product, because rewording it would break the test.
// Use `matchMessage()` from test/message.ts instead. Run by `npm run lint`;
// `node tools/lint/prose-assertions.mjs <folder>` checks another checkout.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';

import * as ts from 'typescript-native/ast';
import { API } from 'typescript-native/sync';

const MIN_WORDS = 5;
/** Share of a text's words that must be in phrases of the product. */
const MIN_SHARE = 0.5;
/** Emulated servers and the catalogue repeat other messages, and compat holds released files. */
const SKIPPED = /^(src\/(redis|page\/texts)|test\/(compat|conformance|lint|redis))$|node_modules$/;
/** A comment with these words exempts the statement or table row below it. */
const EXEMPTION = 'Not product wording';

const api = new API();

function* parseFiles(root, folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    const name = relative(root, path);
    if (SKIPPED.test(name)) continue;
    if (entry.isDirectory()) yield* parseFiles(root, path);
    else if (name.endsWith('.ts'))
      yield api.createSourceFile(resolve(path), readFileSync(path, 'utf8')).sourceFile;
  }
}

/** Lists the strings, templates and regular expressions under `node` as `[node, text]`. */
function findLiterals(node, found = []) {
  if (ts.isStringLiteralLikeNode(node)) found.push([node, node.text]);
  if (ts.isTemplateExpression(node)) {
    const pieces = [node.head, ...node.templateSpans.map((span) => span.literal)];
    found.push([node, pieces.map((piece) => piece.text).join(' _ ')]);
  }
  if (ts.isRegularExpressionLiteral(node)) {
    const source = node.text.slice(1, node.text.lastIndexOf('/'));
    found.push([node, source.replace(/\\[a-z][+*]?|\.[*+]/gi, ' _ ').replace(/[\\^$]/g, '')]);
  }
  node.forEachChild((child) => void findLiterals(child, found));
  return found;
}

/** Splits at spaces. A token that is not a plain word (a number, a path, code) becomes null. */
function splitWords(text) {
  return text
    .toLowerCase()
    .split(/\s+/)
    .map((token) => /^\(?([a-z][a-z']*)[).,:;?]*$/.exec(token)?.[1] ?? null);
}

/** Lists each run of `length` words as `[index, phrase]`. */
function listPhrases(words, length) {
  return words
    .map((_, index) => [index, words.slice(index, index + length)])
    .filter(([, run]) => run.length === length && !run.includes(null))
    .map(([index, run]) => [index, run.join(' ')]);
}

/** Detects the first cell of a table row, keys, and properties such as `name`. */
function isCaseTitle(literal) {
  const { parent } = literal;
  if (ts.isPropertyAssignment(parent))
    return parent.name === literal || /^(name|title|mistake|rule)$/.test(parent.name.getText());
  return (
    ts.isStringLiteral(literal) &&
    parent.elements?.[0] === literal &&
    parent.elements.length > 1 &&
    ts.isArrayLiteralExpression(parent.parent)
  );
}

/** Returns 'expected' for a matcher's argument, 'label' for a title, and otherwise 'elsewhere'. */
function classify(literal) {
  if (isCaseTitle(literal)) return 'label';
  let role = ts.isRegularExpressionLiteral(literal) ? 'expected' : 'elsewhere';
  for (let node = literal; node.parent; node = node.parent) {
    const { parent } = node;
    if (node.getFullText().slice(0, node.getLeadingTriviaWidth()).includes(EXEMPTION))
      return 'label';
    if (ts.isThrowStatement(parent)) return 'label';
    if (!ts.isCallExpression(parent) || !parent.arguments.includes(node)) continue;
    const callee = parent.expression.getText();
    const isTitle = parent.arguments[0] === literal && parent.arguments.some(ts.isArrowFunction);
    if (isTitle || (node === literal && callee === 'expect')) return 'label';
    if (/^expect\b[^]*\.to[A-Z]\w+$/.test(callee)) role = 'expected';
  }
  return role;
}

/** Lists the literals in `root`/test that repeat sentences of `root`/src. */
function findProse(root) {
  const phrases = new Set();
  for (const file of parseFiles(root, join(root, 'src')))
    for (const [, text] of findLiterals(file))
      for (const length of [3, 4])
        for (const [, phrase] of listPhrases(splitWords(text), length)) phrases.add(phrase);

  const found = [];
  for (const file of parseFiles(root, join(root, 'test')))
    for (const [literal, text] of findLiterals(file)) {
      const words = splitWords(text);
      const count = words.filter(Boolean).length;
      if (count < MIN_WORDS) continue;
      const role = classify(literal);
      if (role === 'label') continue;
      // Text outside a matcher is often the title of a case, so it needs more evidence.
      const length = role === 'expected' ? 3 : 4;
      const shared = new Set();
      for (const [index, phrase] of listPhrases(words, length))
        if (phrases.has(phrase)) for (let i = 0; i < length; i += 1) shared.add(index + i);
      if (shared.size >= count * MIN_SHARE) found.push(literal);
    }
  return found;
}

/** Lists snapshot files whose test was moved or deleted. Vitest does not fail on them. */
function* findOrphans(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && entry.name !== 'node_modules') yield* findOrphans(path);
    else if (path.endsWith('.snap') && !existsSync(join(folder, '..', entry.name.slice(0, -5))))
      yield path;
  }
}

const root = process.argv[2] ?? '.';
const prose = findProse(root);
for (const literal of prose) {
  const file = literal.getSourceFile();
  const { line } = file.getLineAndCharacterOfPosition(literal.getStart());
  console.error(
    `${relative(root, file.fileName)}:${line + 1}: ${literal.getText().split('\n')[0]}`,
  );
}
api.close();
if (prose.length > 0) {
  console.error(
    `${prose.length} expected texts repeat the product's wording. Assert on data, or use ` +
      `matchMessage() from test/message.ts. Put "// ${EXEMPTION}: <reason>" above other text.`,
  );
  process.exitCode = 1;
}
for (const path of findOrphans(join(root, 'test'))) {
  console.error(`${path}: its test file does not exist. Move it with the test, or delete it.`);
  process.exitCode = 1;
}
