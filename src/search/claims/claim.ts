// Overview: The claims of the course, as the files in `claims/` hold them. The playground's lessons
// and both scenario indexes are made from them.

import type { ViolationSubject } from '../../protocols/index.ts';

type Text = Readonly<Record<'en' | 'zh', string>>;

export interface Chapter {
  readonly title: Text;
  readonly sections: readonly Section[];
}

interface Section {
  /** The first section of a chapter may have no title of its own. */
  readonly title?: Text;
  /** Further terms by which the search finds the section. */
  readonly terms?: readonly string[];
  readonly claims: readonly Claim[];
}

export interface Claim {
  /** Links store it, so it is never changed or reused. */
  readonly id: number;
  /** A true statement. */
  readonly text: Text;
  /** The false belief that the claim corrects. */
  readonly refutes?: Text;
  /** One sentence that says why the claim is true. It ends the lesson. */
  readonly reason: Text;
  /** The title of its card on the home page, if it has one. */
  readonly card?: Text;
  /** They are shown side by side. Their names have no family. */
  readonly scenarios: readonly string[];
  readonly subject: ClaimSubject;
  /** Whether the lesson has only the steps in `events`, because its runs also show other claims. */
  readonly isExcerpt?: boolean;
  /** The decisive events. Each is the first match from the time of its run's previous one. */
  readonly events?: readonly EventSelector[];
}

interface ClaimSubject {
  /** The item that the pictures follow. Operations are drawn as a history. */
  readonly focus?:
    | Exclude<ViolationSubject, { kind: 'operations' }>
    | { readonly kind: 'operations' };
  /** Both lists have displayed names. */
  readonly metrics?: readonly string[];
  readonly properties?: readonly string[];
}

export interface EventSelector {
  /** The scenario in which it occurs. By default, it occurs in each. */
  readonly run?: string;
  readonly kind: 'mark' | 'sent' | 'delivered' | 'dropped' | 'completed' | 'fault' | 'picture';
  /** The mark, the message type, the operation, the id of a fault, or the kind of a picture's event. */
  readonly name: string;
  /** The node that emits the mark, sends the message or invoked the operation. */
  readonly node?: string;
  readonly to?: string;
  /** Values of fields, by paths such as `term` or `entries.0.index`. */
  readonly where?: Readonly<Record<string, unknown>>;
  /** The caption in an unedited run. It can contain `{node}`, `{to}` and the paths of fields. */
  readonly text?: Text;
}

export function listClaims(chapters: readonly Chapter[]): Claim[] {
  return chapters.flatMap(({ sections }) => sections.flatMap(({ claims }) => claims));
}

/** Returns the first claim about these scenarios. A stored link has an id, and lacks scenarios added since. */
export function findClaim(
  chapters: readonly Chapter[],
  scenarios: readonly string[],
  id?: number,
): Claim | undefined {
  return listClaims(chapters).find(
    (claim) =>
      (id === undefined ? claim.scenarios.length === scenarios.length : claim.id === id) &&
      scenarios.every((name, run) => name === claim.scenarios[run]),
  );
}
