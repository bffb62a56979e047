import type { AnyNode, Pattern, Statement } from 'acorn';

/** Returns the names that a pattern such as `{ a, b: [c = 1] }` declares. */
export function patternNames(pattern: Pattern | null, names: string[] = []): string[] {
  // eslint-disable-next-line @typescript-eslint/switch-exhaustiveness-check -- other node types are ignored
  switch (pattern?.type) {
    case 'Identifier':
      names.push(pattern.name);
      break;
    case 'ObjectPattern':
      for (const property of pattern.properties)
        patternNames(property.type === 'Property' ? property.value : property.argument, names);
      break;
    case 'ArrayPattern':
      for (const element of pattern.elements) patternNames(element, names);
      break;
    case 'AssignmentPattern':
      patternNames(pattern.left, names);
      break;
    case 'RestElement':
      patternNames(pattern.argument, names);
      break;
    default: // An array hole or a member expression declares nothing.
  }
  return names;
}

/**
 * Returns the block-scoped names that these statements declare: `let`, `const`, classes and
 * functions.
 */
export function blockNames(statements: readonly AnyNode[]): string[] {
  return statements.flatMap((statement) => {
    if (statement.type === 'VariableDeclaration')
      return statement.kind === 'var'
        ? []
        : statement.declarations.flatMap(({ id }) => patternNames(id));
    if (statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration')
      return patternNames(statement.id);
    return [];
  });
}

/** Returns the function-scoped names that `var` declares, at any depth of nested blocks. */
export function variableNames(node: AnyNode | null | undefined, names: string[] = []): string[] {
  const all = (nodes: readonly (Statement | null | undefined)[]): void => {
    for (const inner of nodes) variableNames(inner, names);
  };
  // eslint-disable-next-line @typescript-eslint/switch-exhaustiveness-check -- other node types are ignored
  switch (node?.type) {
    case 'VariableDeclaration':
      if (node.kind === 'var') for (const { id } of node.declarations) patternNames(id, names);
      break;
    case 'BlockStatement':
      all(node.body);
      break;
    case 'IfStatement':
      all([node.consequent, node.alternate]);
      break;
    case 'ForStatement':
      variableNames(node.init, names);
      variableNames(node.body, names);
      break;
    case 'ForInStatement':
    case 'ForOfStatement':
      variableNames(node.left, names);
      variableNames(node.body, names);
      break;
    case 'WhileStatement':
    case 'DoWhileStatement':
    case 'LabeledStatement':
    case 'WithStatement':
      variableNames(node.body, names);
      break;
    case 'SwitchStatement':
      for (const { consequent } of node.cases) all(consequent);
      break;
    case 'TryStatement':
      all([node.block, node.handler?.body, node.finalizer]);
      break;
    default: // Other nodes contain no statements.
  }
  return names;
}
