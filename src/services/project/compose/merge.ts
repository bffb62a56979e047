import type { ComposeValue } from './compose-value.ts';

/** Lists that a later file replaces instead of extending. */
const REPLACED_KEYS: readonly string[] = ['command', 'entrypoint', 'test'];
/** Mappings in which an empty value has a meaning, and so replaces an earlier one. */
const VARIABLE_KEYS: readonly string[] = ['environment', 'args'];

/** Merges two values by the rules for override files and `extends`. */
export function merge(base: ComposeValue | undefined, over: ComposeValue, key = ''): ComposeValue {
  if (base === undefined || over.replaces) return over;
  if (base.isMapping && over.isMapping) {
    const entries = new Map(base.entries());
    for (const [name, value] of over.entries())
      if (value.replaces && !value.isSet) entries.delete(name);
      else if (VARIABLE_KEYS.includes(key)) entries.set(name, value);
      else entries.set(name, merge(entries.get(name), value, key === 'services' ? '' : name));
    return base.with(entries);
  }
  if (REPLACED_KEYS.includes(key)) return over;
  if (base.isList && over.isList) return over.with([...base.items(), ...over.items()]);
  return over.isSet ? over : base;
}

/** Rewrites the short forms of a service to the long ones, so that any two can be merged. */
export function normalizeService(service: ComposeValue): ComposeValue {
  if (!service.isSet) return service;
  const entries = new Map(service.entries());
  const change = (key: string, convert: (value: ComposeValue) => ComposeValue): void => {
    if (service.get(key).isSet) entries.set(key, convert(service.get(key)));
  };
  for (const key of ['environment', 'depends_on', 'networks']) change(key, toMapping);
  for (const key of ['env_file', 'tmpfs']) change(key, (value) => value.with(value.items()));
  change('extra_hosts', (value) => toMapping(value, /[=:]/));
  change('build', (build) =>
    build.isMapping
      ? build.with(new Map([...build.entries(), ['args', toMapping(build.get('args'))]]))
      : build.with(new Map([['context', build]])),
  );
  return service.with(entries);
}

/** Converts `[A=1, B]` to `{ A: 1, B: null }`. */
function toMapping(value: ComposeValue, separator = /=/): ComposeValue {
  if (!value.isList) return value;
  const entries = value.items().map((item) => {
    const { text, unset } = item.scalar();
    const at = text.search(separator);
    if (at < 0) return [text, item.with(null)] as const;
    return [text.slice(0, at), item.with({ text: text.slice(at + 1), unset })] as const;
  });
  return value.with(new Map(entries));
}
