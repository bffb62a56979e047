import { parse, type AnyNode, type Pattern } from 'acorn';

/** A binding or a module that a library file loads, and one member that it reads. */
export interface LibraryUse {
  readonly loader: 'internalBinding' | 'require';
  readonly name: string;
  /** Empty for the binding or module itself; `['constants', 'kPending']` for a nested member. */
  readonly path: readonly string[];
}

/**
 * Finds the members of bindings and modules that a library file uses, directly or through a
 * variable.
 */
export function findLibraryUses(source: string): LibraryUse[] {
  const nodes = descendants(
    parse(source, { ecmaVersion: 'latest', allowReturnOutsideFunction: true }),
  );
  const variables = new Map<string, LibraryUse>();
  const uses: LibraryUse[] = [];

  const evaluate = (node: AnyNode | null | undefined): LibraryUse | undefined => {
    if (node?.type === 'Identifier') return variables.get(node.name);
    if (node?.type === 'MemberExpression') {
      const owner = evaluate(node.object);
      if (owner === undefined || node.computed || node.property.type !== 'Identifier')
        return undefined;
      return { ...owner, path: [...owner.path, node.property.name] };
    }
    if (node?.type !== 'CallExpression' || node.callee.type !== 'Identifier') return undefined;
    const [loader, [argument]] = [node.callee.name, node.arguments];
    if (loader !== 'internalBinding' && loader !== 'require') return undefined;
    return argument?.type === 'Literal'
      ? { loader, name: String(argument.value), path: [] }
      : undefined;
  };

  const bind = (pattern: Pattern, use: LibraryUse): void => {
    uses.push(use);
    // Scopes are not tracked, so only names that stand for a whole binding or module are followed.
    if (pattern.type === 'Identifier' && use.path.length === 0) variables.set(pattern.name, use);
    if (pattern.type !== 'ObjectPattern') return;
    for (const property of pattern.properties)
      if (property.type === 'Property' && property.key.type === 'Identifier')
        bind(property.value, { ...use, path: [...use.path, property.key.name] });
  };

  for (const node of nodes) {
    const [pattern, value] =
      node.type === 'VariableDeclarator'
        ? [node.id, node.init]
        : node.type === 'AssignmentExpression'
          ? [node.left, node.right]
          : [];
    const use = evaluate(value);
    if (pattern !== undefined && use !== undefined) bind(pattern, use);
  }
  return [...uses, ...nodes.flatMap((node) => evaluate(node) ?? [])];
}

function descendants(node: AnyNode, found: AnyNode[] = []): AnyNode[] {
  found.push(node);
  for (const child of Object.values(node).flat() as unknown[])
    if (typeof (child as Partial<AnyNode> | null)?.type === 'string')
      descendants(child as AnyNode, found);
  return found;
}
