import { CATALOGUE } from '../../../../src/services/runtime/members/catalogue.ts';
import { splitNames } from '../../../../src/services/runtime/members/member-lists.ts';

/** Lists the members that are on these kinds of list. */
export function listCatalogue(...kinds: ('simulated' | 'pure' | 'refused')[]) {
  return Object.entries(CATALOGUE).flatMap(([root, lists]) =>
    Object.entries(lists).flatMap(([path, members]) =>
      kinds
        .flatMap((kind) =>
          splitNames(
            kind === 'refused' ? Object.keys(members.refused ?? {}).join(' ') : members[kind],
          ),
        )
        .map((name) => ({ root, path, name, label: `${root}:${path}:${name}` })),
    ),
  );
}
