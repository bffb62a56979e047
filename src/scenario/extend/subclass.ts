// Creates and validates a user's subclass. Protocol files are loaded without a type check, so a
// misspelled override would otherwise run the correct protocol and pass.

import { findNearest } from '../../util/index.ts';

export type Class = new (...args: unknown[]) => object;
export type Fail = (problem: string) => never;

/** Lists `derived` and its superclasses, up to but excluding `base`. */
function listSubclasses(derived: Class, base: Class): Class[] {
  if (!(derived.prototype instanceof base)) return [];
  return [derived, ...listSubclasses(Object.getPrototypeOf(derived) as Class, base)];
}

/** Lists the methods that `derived` adds to `base` or overrides. */
export function listMethods(derived: Class, base: Class): string[] {
  return listSubclasses(derived, base)
    .flatMap(({ prototype }) => Object.getOwnPropertyNames(prototype))
    .filter((name) => name !== 'constructor');
}

/** Returns `subclass(base)`, which may override only `rules`. */
export function createSubclass(
  base: Class,
  subclass: (base: Class) => unknown,
  rules: readonly string[],
  fail: Fail,
): Class {
  // Fields exist only on instances, so they are compared before and after the user's constructor.
  const inherited = new WeakMap<object, Readonly<Record<string, unknown>>>();
  class Base extends base {
    constructor(...args: unknown[]) {
      if (args.length === 0)
        fail('the constructor must pass its arguments on: call super(...args)');
      super(...args);
      inherited.set(this, Object.fromEntries(Object.entries(this)));
    }
  }
  const derived = subclass(Base);
  if (typeof derived !== 'function' || !(derived.prototype instanceof Base))
    fail(
      'subclass must return a class that extends its argument: write (Base) => class extends Base { ... }',
    );
  checkMethods(derived as Class, Base, rules, fail);
  return class extends (derived as Class) {
    constructor(...args: unknown[]) {
      super(...args);
      checkFields(this, inherited.get(this)!, fail);
    }
  };
}

function checkMethods(derived: Class, base: Class, rules: readonly string[], fail: Fail): void {
  const methods = listMethods(derived, base);
  const known = `The rules are ${rules.join(', ')}`;
  for (const name of methods) {
    if (!rules.includes(name)) {
      if (name in base.prototype) fail(`${name}() is internal, and cannot be overridden. ${known}`);
      const nearest = findNearest(name, rules);
      const fix =
        nearest === null ? `if it is a helper, name it #${name}().` : `did you mean ${nearest}()?`;
      fail(`${name}() overrides no rule: ${fix} ${known}`);
    }
    // A promise or an iterator is truthy, so the rule's result would be ignored.
    if (!isPlainMethod(derived.prototype as object, name))
      fail(`${name}() must be a synchronous method: remove async, get or *`);
  }
  for (const name of rules)
    if (name in derived) fail(`${name}() is static, so it is never called: remove static`);
  if (methods.length === 0)
    fail(`the subclass overrides no rule: add one as a method, not as a field. ${known}`);
}

function isPlainMethod(prototype: object, name: string): boolean {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
  return descriptor === undefined
    ? isPlainMethod(Object.getPrototypeOf(prototype) as object, name)
    : Object.prototype.toString.call(descriptor.value) === '[object Function]';
}

function checkFields(
  instance: object,
  inherited: Readonly<Record<string, unknown>>,
  fail: Fail,
): void {
  for (const [name, value] of Object.entries(instance)) {
    if (name in inherited && Object.is(inherited[name], value)) continue;
    if (typeof value === 'function')
      fail(
        `the field ${name} holds a function: write a rule as a method, and a helper as #${name}`,
      );
    if (name in inherited || name in Object.getPrototypeOf(instance))
      fail(`the field ${name} replaces a member of the built-in class: rename it to #${name}`);
  }
}
