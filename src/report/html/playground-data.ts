import type { ScenarioDocument, Searchable } from '../../search/index.ts';

/** The data that `splitbrain ui` embeds in the playground's page. */
export interface PlaygroundData {
  readonly scenarios: readonly PlaygroundScenario[];
  readonly guides: Readonly<Record<Language, readonly GuideTopic[]>>;
  /** The runs that the page opens if its address has no fragment. */
  readonly start?: readonly ScenarioDocument[];
}

export type Language = 'en' | 'zh';

export interface PlaygroundScenario extends Searchable {
  /** The content of its file. */
  readonly text: string;
  /** Whether it comes from the user's project, and not from the package. */
  readonly isOwn: boolean;
}

/** A heading of the scenario index, with the claims directly below it. */
export interface GuideTopic {
  readonly title: string;
  readonly isSubtopic: boolean;
  readonly claims: Claim[];
}

export interface Claim {
  readonly text: string;
  /** They are shown side by side. Their names have no family. */
  readonly scenarios: readonly string[];
  /** The output of these scenarios that the index tells the reader to look for. */
  readonly quotes: readonly string[];
}
