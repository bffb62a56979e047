// A lint rule that needs type information. It keeps word lists out of the checks of services: a
// verdict must not depend on what the user calls a route, a column or an error.

import { parseRegExpLiteral, visitRegExpAST } from '@eslint-community/regexpp';

import { getType } from './types.js';

/** Apart from `id`, two letters are usually a keyword or a unit. */
const WORD = /\p{L}{3}|id/iu;
const MARK = /@(?:standard|own|guess) +\w/;
const TEXT_METHODS = '/^(includes|startsWith|endsWith)$/';
const MESSAGE =
  'Words must not decide a verdict. Use what was observed, a control run or a declaration. ' +
  'If a standard defines these words, name it in a comment: `@standard RFC 9110`. ' +
  'If splitbrain does, say where: `@own The kinds of fault`. ' +
  'If they only choose what to try or show, say which: `@guess Chooses the label`.';

/** Ignores the letters of escapes, character classes and group names. */
function hasWord(pattern) {
  let isFound = false;
  visitRegExpAST(parseRegExpLiteral(pattern), {
    onAlternativeEnter({ elements }) {
      const text = elements.map(({ type, raw }) => (type === 'Character' ? raw : '.'));
      isFound ||= WORD.test(text.map((raw) => (raw.length === 1 ? raw : '.')).join(''));
    },
  });
  return isFound;
}

const isWord = (node) => typeof node?.value === 'string' && WORD.test(node.value);

const noWordLists = {
  meta: {
    type: 'problem',
    docs: { description: 'a guess from words never decides a verdict' },
    schema: [],
  },
  create(context) {
    const { sourceCode } = context;
    const reported = new Set();

    /** A mark comes before the expression, before anything that contains it, or before the imports. */
    function check(node) {
      const [program, ...places] = [...sourceCode.getAncestors(node), node];
      if (program.body[0].type === 'ImportDeclaration') places.push(program.body[0]);
      const comments = places.flatMap((place) => sourceCode.getCommentsBefore(place));
      if (reported.has(node) || comments.some(({ value }) => MARK.test(value))) return;
      reported.add(node);
      context.report({ node, message: MESSAGE });
    }

    /** A union of literals is our own vocabulary, such as the kinds of fault. */
    function isText(node) {
      return getType(context, node).intrinsicName === 'string';
    }

    /** Follows a constant of this file, a cast or `new Set()` to an array of words. */
    function findWordList(node) {
      if (node?.type === 'ArrayExpression') return node.elements.some(isWord) ? node : undefined;
      if (node?.type === 'TSAsExpression') return findWordList(node.expression);
      if (node?.type === 'NewExpression') return findWordList(node.arguments[0]);
      if (node?.type !== 'Identifier') return undefined;
      const { resolved } = sourceCode
        .getScope(node)
        .references.find((use) => use.identifier === node);
      return findWordList(resolved?.defs[0]?.node.init);
    }

    function checkList({ callee }) {
      const list = findWordList(callee.object);
      if (list !== undefined) check(list);
    }

    return {
      'Literal[regex]'(node) {
        if (hasWord(node.raw)) check(node);
      },
      ":matches(NewExpression, CallExpression)[callee.name='RegExp']"(node) {
        const [source] = node.arguments;
        const parts = source.quasis?.map(({ value }) => ({ value: value.cooked })) ?? [source];
        if (parts.some(isWord) || findWordList(source.callee?.object)) check(node);
      },
      // WORDS.includes(text)
      'CallExpression[callee.property.name=/^(includes|has)$/][arguments.length=1]'(node) {
        if (isText(node.arguments[0])) checkList(node);
      },
      // text.includes('word'), and WORDS.some((word) => text.includes(word))
      [`CallExpression[callee.property.name=${TEXT_METHODS}]`](node) {
        if (!isText(node.callee.object)) return;
        if (isWord(node.arguments[0])) check(node);
        const loop = sourceCode
          .getAncestors(node)
          .findLast(({ type }) => type === 'CallExpression');
        if (loop !== undefined) checkList(loop);
      },
    };
  },
};

export default { meta: { name: 'words' }, rules: { 'no-word-lists': noWordLists } };
