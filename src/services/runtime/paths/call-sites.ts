// Scripts keep their real names, for debuggers and coverage. But packages such as `bindings` and
// `depd` read them through `Error.prepareStackTrace`, and compare them with `__filename`.

import { getOrCreate, type Replacements } from '../../../util/index.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
import { isServiceScript } from '../modules/service-script.ts';
import { getPlainColumn } from '../modules/source-maps/script-map.ts';
import { ProjectPaths } from './project-paths.ts';

type Formatter = (this: unknown, error: Error, sites: NodeJS.CallSite[]) => unknown;

// If a service replaces the global `Object`, reading that name captures a stack.
const { hasOwn } = Object;

const wrappers = new WeakMap<Formatter, Formatter>();
let hostFormatter: unknown;
let current: unknown;

const ACCESSOR: PropertyDescriptor = {
  get: () => current,
  set(this: object, value: unknown) {
    if (!hasOwn(this, 'prepareStackTrace')) {
      // A subclass of `Error` inherits this setter.
      Reflect.defineProperty(this, 'prepareStackTrace', {
        value,
        writable: true,
        configurable: true,
      });
      return;
    }
    const isKept = typeof value !== 'function' || value === hostFormatter || 'seesHost' in value;
    current = isKept
      ? value
      : getOrCreate(wrappers, value as Formatter, () => wrap(value as Formatter));
  },
};

/** Shows simulated file names to each formatter that lacks the property `seesHost`. */
export function translateCallSites(replacements: Replacements): void {
  hostFormatter = current = Reflect.get(serviceGlobal.Error, 'prepareStackTrace');
  replacements.define(serviceGlobal.Error, 'prepareStackTrace', ACCESSOR);
}

const originals = new WeakMap<NodeJS.CallSite, NodeJS.CallSite>();

/** A service's formatter may pass its call sites on to the previous formatter. */
export function toHostSite(site: NodeJS.CallSite): NodeJS.CallSite {
  return originals.get(site) ?? site;
}

function wrap(format: Formatter): Formatter {
  const wrapper: Formatter = function (error, sites) {
    return format.call(this, error, sites.map(translateSite));
  };
  return Object.assign(wrapper, { seesHost: true });
}

function translateSite(site: NodeJS.CallSite): NodeJS.CallSite {
  const name = site.getFileName();
  if (name == null || !isServiceScript(name)) return site;
  const paths = ProjectPaths.active;
  const get = (_: object, key: PropertyKey): unknown => {
    const member: unknown = Reflect.get(site, key);
    if (typeof member !== 'function' || key === 'constructor') return member;
    return (): unknown => {
      if (key === 'getColumnNumber') return getPlainColumn(site);
      const result: unknown = member.call(site);
      if (typeof result !== 'string') return result;
      const text = result.replace(name, () => paths.fromHost(name));
      return key === 'toString'
        ? text.replace(/(?<=:)\d+(?=\)?$)/, String(getPlainColumn(site)))
        : text;
    };
  };
  const translated = new Proxy<NodeJS.CallSite>(site, { get });
  originals.set(translated, site);
  return translated;
}
