// Lint rules for code whose state `explore` snapshots: see src/search/explore/snapshot/.

/** Array methods that do not keep their callback. */
const SYNCHRONOUS = /^(?:map|flatMap|filter|some|every|find\w*|forEach|reduce|sort|toSorted|from)$/;

function isSynchronousCallback({ parent }) {
  return parent.type === 'CallExpression' && SYNCHRONOUS.test(parent.callee.property?.name ?? '');
}

/** Whether `reference` is inside a closure that can outlive the call that declared the variable. */
function isDeferred(reference) {
  const owner = reference.resolved.scope.variableScope;
  let scope = reference.from.variableScope;
  while (scope !== owner && isSynchronousCallback(scope.block)) scope = scope.upper.variableScope;
  return scope !== owner;
}

const noClosureState = {
  meta: {
    type: 'problem',
    docs: { description: 'a snapshot cannot restore a variable that a closure assigns to' },
    schema: [],
  },
  create: (context) => ({
    'Program:exit'() {
      const locals = context.sourceCode.scopeManager.scopes
        .filter((scope) => scope.variableScope.type === 'function')
        .flatMap((scope) => scope.variables);
      for (const variable of locals) {
        if (!variable.references.some((one) => one.isWrite() && isDeferred(one))) continue;
        context.report({
          node: variable.identifiers[0],
          message: `A closure assigns to '${variable.name}', which explore cannot restore. Keep it in a field.`,
        });
      }
    },
  }),
};

export default { meta: { name: 'snapshots' }, rules: { 'no-closure-state': noClosureState } };
