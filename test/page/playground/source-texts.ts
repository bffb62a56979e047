// Finds the texts that the playground can show, in the syntax trees of the source.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import * as ts from 'typescript-native/ast';
import { API } from 'typescript-native/sync';

import { getTitle } from '../../../src/checker/verdict/fact.ts';
import { isBuiltIn, PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { formatMarkWords } from '../../../src/scenario/monitors/key-events.ts';
import type { Fact } from '../../../src/util/index.ts';

const SOURCE = join(import.meta.dirname, '../../../src');
/** Every template in these files needs a translation. The playground runs no services or adapters. */
const SHOWN = [
  /^(?:protocols|redis|page|report\/explain-protocols)\//,
  /^sim\/faults\/kinds\/(?!clusters|connections|mocks|sockets)/,
  /^scenario\/metrics\//,
  /^search\/campaign\/default-search/,
  /^history\/formats\/operation-text/,
  /^report\/text\/(?:describe-fault|key-events)/,
  /^scenario\/monitors\/(?:key-events|requirement-monitor|quorum-monitor)/,
  /^scenario\/checks\/(?:liveness|client-waits)/,
  /^checker\/explain\/(?:core-anomaly|explain-specification)/,
  /^checker\/consistency\/lattice\/(?:explain-memory|verdict-factory)/,
];
/** The texts in these files may have a translation. */
const SEARCHED =
  /^(?:checker|history|page|protocols|redis|report|scenario|services\/adapters|search|sim|util)\//;

/** Labels that the source composes from the name of an operation, a role or an outcome. */
const COMPOSED_LABELS = [
  ...['write', 'cas', 'append'].map((f) => `Read of a failed ${f}`),
  ...['read', 'audit'].map((f) => `Impossible ${f}`),
  ...['primary', 'replica'].map((role) => `${role} with locks`),
  ...['commit', 'abort'].flatMap((outcome) =>
    ['decided', 'resolved', 'heuristic'].map((word) => `${word} ${outcome}`),
  ),
  ...['confirm', 'cancel'].map((outcome) => `decided ${outcome}`),
  ...['completed', 'compensated'].map((outcome) => `ended ${outcome}`),
  ...['Confirm', 'Cancel'].map((type) => `no response to ${type}`),
  ...['no redelivery is left', 'rejected by the consumer'].map((why) => `dead letter, ${why}`),
  ...[1, 2, 3, 4].map((step) => `step ${step} failed`),
  ...Object.values(PROTOCOLS)
    .filter(isBuiltIn)
    .flatMap(({ marks }) => marks.map((mark) => mark.replaceAll('-', ' '))),
];

export interface SourceTexts {
  /** The texts that need a translation, each with its origin. */
  readonly required: ReadonlyMap<string, string>;
  /** All templates, string literals and property names, any of which may be looked up. */
  readonly known: ReadonlySet<string>;
}

export function findSourceTexts(): SourceTexts {
  using api = new API();
  const required = new Map<string, string>();
  const known = new Set(COMPOSED_LABELS);
  for (const path of readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).sort()) {
    const file = path.replaceAll('\\', '/');
    if (!file.endsWith('.ts') || !SEARCHED.test(file) || file.includes('/zh/')) continue;
    const source = readFileSync(join(SOURCE, file), 'utf8');
    for (const [, , literal, name] of source.matchAll(/(['"])((?:\\.|[^\\\n])*?)\1|\b(\w+):/g))
      known.add(name ?? literal!.replaceAll(/\\(.)/g, '$1'));
    if (!/\b(?:t\(|fact`|say`|phrase\(|error: ')/.test(source)) continue;
    const visit = (node: ts.Node, isShown: boolean): void => {
      const text = readText(node);
      if (text !== undefined) known.add(text);
      if (text !== undefined && isShown && /[a-z]{2}/i.test(text)) required.set(text, file);
      // The playground words the reasons of a history checker itself.
      node.forEachChild((child) => visit(child, isShown && !isCallOf(node, 'because')));
    };
    visit(
      api.createSourceFile(join(SOURCE, file), source).sourceFile,
      SHOWN.some((pattern) => pattern.test(file)),
    );
  }
  for (const [text, origin] of listProtocolTexts()) required.set(text, origin);
  return {
    required,
    known: new Set([...known, ...required.keys()]),
  };
}

function isCallOf(node: ts.Node, ...names: string[]): node is ts.CallExpression {
  return (
    ts.isCallExpression(node) &&
    ts.isIdentifier(node.expression) &&
    names.includes(node.expression.text)
  );
}

function readText(node: ts.Node): string | undefined {
  const { parent } = node;
  if (ts.isStringLiteralLikeNode(node)) {
    if (
      isCallOf(parent, 'anomaly') ||
      (ts.isConditionalExpression(parent) && isCallOf(parent.parent, 'anomaly'))
    )
      return getTitle(node.text);
    const isError = ts.isPropertyAssignment(parent) && parent.name.getText() === 'error';
    return (isError && node.text.includes(' ')) || isCallOf(parent, 't', 'phrase')
      ? node.text
      : undefined;
  }
  if (!ts.isTaggedTemplateExpression(node) || !['fact', 'say'].includes(node.tag.getText()))
    return undefined;
  const { template } = node;
  return ts.isTemplateExpression(template)
    ? template.head.text +
        template.templateSpans.map(({ literal }, index) => `{${index}}${literal.text}`).join('')
    : template.text;
}

function* listProtocolTexts(): Generator<readonly [text: string, origin: string]> {
  // Other test files in this process register their own simulations.
  const builtIn = Object.entries(PROTOCOLS).filter(([, definition]) => isBuiltIn(definition));
  for (const [protocol, { markTexts = {}, invariants, operations }] of builtIn) {
    for (const [mark, [general]] of Object.entries(markTexts)) {
      yield [general, `marks of ${protocol}`];
      // A template has one form with its optional fields, and one without.
      for (const detail of [{}, new Proxy({}, { get: () => 1 })]) {
        const words = formatMarkWords(mark, detail, {}, markTexts);
        yield [(words as Fact).template, `marks of ${protocol}`];
      }
    }
    for (const { name } of invariants) yield [name, `properties of ${protocol}`];
    for (const name of operations) yield [name, `operations of ${protocol}`];
  }
}
