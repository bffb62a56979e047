import { GLOBAL_MEMBERS, HIDDEN_MEMBERS } from './global-members.ts';
import { LIBRARY_MEMBERS } from './library-members.ts';
import type { MemberLists } from './member-lists.ts';
import { MODULE_MEMBERS } from './module-members.ts';

/** The lists of each module. One such as `fs/promises` is listed as a part of its parent. */
export const CATALOGUE: Readonly<Record<string, MemberLists>> = {
  globalThis: GLOBAL_MEMBERS,
  hidden: HIDDEN_MEMBERS,
  ...LIBRARY_MEMBERS,
  ...MODULE_MEMBERS,
};
