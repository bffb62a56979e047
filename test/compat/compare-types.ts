import ts from 'typescript';

/**
 * `in`: the program passes the value to the library. `out`: the library passes it to the program.
 */
export type Direction = 'in' | 'out';

/** Results that a program receives from the library and may pass back to it. */
const RESULTS = new Set(['CoordinatedTransaction', 'EndedRun', 'RunResult', 'SimulatedRun']);

/** The rules of a built-in protocol: a program subclasses them, and inherits what is added. */
const RULES = /^\w+Rules$/;

/** Stops at generic types that expand without end. */
const MAX_DEPTH = 60;

/**
 * Finds changes to declarations that stop a program from compiling. It compares member by member,
 * so it does not depend on the files or names that the types have.
 *
 * Plain assignability is not enough. It misses a removed optional option, and it rejects changes
 * that are allowed: a new word in a union of strings, or a new method of a class.
 */
export class TypeComparison {
  readonly #checker: ts.TypeChecker;
  readonly #results = new Map<ts.Type, Map<ts.Type, Partial<Record<Direction, string[]>>>>();
  #depth = 0;

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  /** Returns one line for each breaking change. `place` names the type in those lines. */
  compare(old: ts.Type, now: ts.Type, direction: Direction, place: string): string[] {
    if (old === now || this.#depth > MAX_DEPTH) return [];
    const byNow = this.#results.get(old) ?? new Map<ts.Type, { in?: string[]; out?: string[] }>();
    const results = byNow.get(now) ?? {};
    this.#results.set(old, byNow.set(now, results));
    if (results[direction] === undefined) {
      // A recursive type is assumed to be compatible while it is being compared.
      results[direction] = [];
      this.#depth += 1;
      results[direction] = [...new Set(this.#compareUnions(old, now, direction, place))];
      this.#depth -= 1;
    }
    return results[direction];
  }

  /** Returns the members of `old` that `now` lacks, without comparing their types. */
  findRemovedMembers(old: ts.Type, now: ts.Type, place: string): string[] {
    if (now.flags & ts.TypeFlags.Any) return [];
    const names = new Set(this.#members(now).map(({ name }) => name));
    return this.#members(old)
      .filter(({ name }) => !names.has(name))
      .map(({ name }) => `${place}.${name} was removed`);
  }

  #compareUnions(old: ts.Type, now: ts.Type, direction: Direction, place: string): string[] {
    const [olds, nows] = [this.#alternatives(old), this.#alternatives(now)];
    const [wide, narrow] = direction === 'in' ? [nows, olds] : [olds, nows];
    if (wide.some(isUnconstrained) || narrow.some(({ flags }) => flags & ts.TypeFlags.Any))
      return [];
    const changed = [`${place} changed from ${this.#print(old)} to ${this.#print(now)}`];
    // A result may have new variants, but not of a new kind such as `undefined`.
    const kinds = new Set(olds.map((type) => this.#kind(type)));
    if (direction === 'out' && nows.some((type) => !kinds.has(this.#kind(type)))) return changed;
    return olds.flatMap((one) => {
      const attempts: string[][] = [];
      for (const other of this.#sortBySimilarity(one, nows)) {
        const problems =
          olds.length === 1 && nows.length === 1
            ? this.#compareSingle(one, other, direction, place)
            : this.compare(one, other, direction, place);
        if (problems.length === 0) return [];
        attempts.push(problems);
      }
      const isNullish = one.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null);
      if (direction === 'out' && isNullish) return [];
      return this.#kind(one) === 'object' ? (attempts[0] ?? changed) : changed;
    });
  }

  #compareSingle(old: ts.Type, now: ts.Type, direction: Direction, outer: string): string[] {
    const checker = this.#checker;
    const changed = () => [`${outer} changed from ${this.#print(old)} to ${this.#print(now)}`];
    if (this.#kind(old) !== 'object') {
      const isSame =
        old.flags & ts.TypeFlags.UniqueESSymbol ||
        checker.isTypeAssignableTo(old, now) ||
        (direction === 'out' && checker.isTypeAssignableTo(now, old));
      return isSame ? [] : changed();
    }
    if (isExternal(old) && isExternal(now)) {
      const [wide, narrow] = direction === 'in' ? [now, old] : [old, now];
      if (this.findRemovedMembers(wide, narrow, outer).length > 0) return changed();
      const nowArguments = this.#typeArguments(now);
      return this.#typeArguments(old).flatMap((type, index) =>
        this.compare(type, nowArguments[index] ?? nowArguments[0] ?? type, direction, outer),
      );
    }
    const name = old.aliasSymbol?.name ?? old.getSymbol()?.name ?? '__';
    const place = name.startsWith('__') || isExternal(old) ? outer : name;
    // A program does not write these objects as literals, so new members do not break it.
    if (
      direction === 'in' &&
      (RESULTS.has(name) || RULES.test(name) || (isInstance(old) && isInstance(now)))
    )
      return this.compare(old, now, 'out', place);
    return [
      ...this.#compareMembers(old, now, direction, place),
      ...this.#compareSignatures(old, now, ts.SignatureKind.Call, direction, place),
      ...this.#compareSignatures(old, now, ts.SignatureKind.Construct, direction, place),
    ];
  }

  #compareMembers(old: ts.Type, now: ts.Type, direction: Direction, place: string): string[] {
    const checker = this.#checker;
    const problems: string[] = [];
    const added = new Map(this.#members(now).map((member) => [member.name, member]));
    for (const member of this.#members(old)) {
      const path = `${place}.${member.name}`;
      const current = added.get(member.name);
      const type = current ? checker.getTypeOfSymbol(current) : now.getStringIndexType();
      added.delete(member.name);
      if (type === undefined) problems.push(`${path} was removed`);
      else problems.push(...this.compare(checker.getTypeOfSymbol(member), type, direction, path));
    }
    if (direction === 'in')
      for (const { name, flags } of added.values())
        if (!(flags & ts.SymbolFlags.Optional)) problems.push(`${place}.${name} is now required`);
    for (const { keyType, type } of checker.getIndexInfosOfType(old)) {
      const current = checker.getIndexInfosOfType(now).find((info) => info.keyType === keyType);
      if (current === undefined) problems.push(`${place} lost its index signature`);
      else problems.push(...this.compare(type, current.type, direction, `${place}[]`));
    }
    return problems;
  }

  #compareSignatures(
    old: ts.Type,
    now: ts.Type,
    kind: ts.SignatureKind,
    direction: Direction,
    place: string,
  ): string[] {
    return this.#checker.getSignaturesOfType(old, kind).flatMap((signature) => {
      const attempts = this.#checker
        .getSignaturesOfType(now, kind)
        .map((overload) => this.#compareSignature(signature, overload, direction, place))
        .sort((a, b) => a.length - b.length);
      return attempts[0] ?? [`${place} can no longer be called`];
    });
  }

  #compareSignature(
    old: ts.Signature,
    now: ts.Signature,
    direction: Direction,
    place: string,
  ): string[] {
    if (direction === 'out' && countRequired(now) > countRequired(old))
      return [`${place}() requires more arguments`];
    const opposite = direction === 'in' ? 'out' : 'in';
    const problems = old.parameters.flatMap(({ name }, index) => {
      if (index >= now.parameters.length) return [`${place}(${name}) was removed`];
      const [was, is] = [old, now].map((one) => one.getTypeParameterAtPosition(index));
      return this.compare(was!, is!, opposite, `${place}(${name})`);
    });
    const returned = old.getReturnType();
    if (returned.flags & ts.TypeFlags.Void && direction === 'out') return problems;
    return [...problems, ...this.compare(returned, now.getReturnType(), direction, `${place}()`)];
  }

  /** Returns the members of a union. A type parameter counts as its constraint. */
  #alternatives(type: ts.Type): readonly ts.Type[] {
    if (type.isUnion()) return type.types.flatMap((one) => this.#alternatives(one));
    if (type.flags & ts.TypeFlags.Never) return [];
    const parts = type.isIntersection() ? type.types : [type];
    if (!parts.some(({ flags }) => flags & ts.TypeFlags.InstantiableNonPrimitive)) return [type];
    const constraint = this.#checker.getBaseConstraintOfType(type);
    return constraint === undefined || constraint === type
      ? [this.#checker.getUnknownType()]
      : this.#alternatives(constraint);
  }

  /** Returns the candidates of the same kind, those with the most equal members first. */
  #sortBySimilarity(type: ts.Type, candidates: readonly ts.Type[]): ts.Type[] {
    const sameKind = candidates.filter((one) => this.#kind(one) === this.#kind(type));
    if (this.#kind(type) !== 'object' || sameKind.length < 2) return sameKind;
    const score = (other: ts.Type): number =>
      this.#members(type).reduce((sum, member) => {
        const match = other.getProperty(member.name);
        if (match === undefined) return sum;
        const own = this.#checker.getTypeOfSymbol(member);
        return sum + (own.isLiteral() && own === this.#checker.getTypeOfSymbol(match) ? 100 : 1);
      }, 0);
    return sameKind.sort((a, b) => score(b) - score(a));
  }

  #kind(type: ts.Type): string {
    const parts = type.isIntersection() ? type.types : [type];
    const flags = parts.reduce((all, part) => all | part.flags, 0);
    return KINDS.find((kind) => flags & ts.TypeFlags[kind]) ?? 'object';
  }

  /** Returns the members that a program can name: not private, and not keyed by a symbol. */
  #members(type: ts.Type): ts.Symbol[] {
    return this.#checker.getPropertiesOfType(type).filter(({ escapedName, valueDeclaration }) => {
      const modifiers = valueDeclaration ? ts.getCombinedModifierFlags(valueDeclaration) : 0;
      return !/^__[@#]/.test(escapedName as string) && !(modifiers & ts.ModifierFlags.Private);
    });
  }

  #typeArguments(type: ts.Type): readonly ts.Type[] {
    const reference = type as ts.TypeReference;
    if (!(reference.objectFlags & ts.ObjectFlags.Reference)) return [];
    const count = reference.target.typeParameters?.length ?? 0;
    return this.#checker.getTypeArguments(reference).slice(0, count);
  }

  #print(type: ts.Type): string {
    return this.#checker.typeToString(type);
  }
}

const KINDS = [
  'StringLike',
  'NumberLike',
  'BigIntLike',
  'BooleanLike',
  'ESSymbolLike',
  'VoidLike',
  'Null',
  'Unknown',
] as const;

function isUnconstrained({ flags }: ts.Type): boolean {
  return (flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) !== 0;
}

function isInstance(type: ts.Type): boolean {
  const isClass = ((type.getSymbol()?.flags ?? 0) & ts.SymbolFlags.Class) !== 0;
  return isClass && type.getProperty('prototype') === undefined;
}

/** True for tuples, and for the classes and interfaces of JavaScript, Node.js and dependencies. */
function isExternal(type: ts.Type): boolean {
  if (!(type.flags & ts.TypeFlags.Object)) return false;
  const { objectFlags } = type as ts.ObjectType;
  if (!(objectFlags & (ts.ObjectFlags.Reference | ts.ObjectFlags.ClassOrInterface))) return false;
  const file = type.getSymbol()?.declarations?.[0]?.getSourceFile().fileName;
  return file === undefined || /\/node_modules\/(?!\.)/.test(file);
}

function countRequired({ parameters }: ts.Signature): number {
  return parameters.filter(({ valueDeclaration }) => {
    const parameter = valueDeclaration as ts.ParameterDeclaration | undefined;
    return !(parameter?.questionToken ?? parameter?.dotDotDotToken);
  }).length;
}
