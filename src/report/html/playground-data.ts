import type { Chapter, ScenarioDocument, Searchable } from '../../search/index.ts';

/** The data that `splitbrain ui` embeds in the playground's page. */
export interface PlaygroundData {
  readonly scenarios: readonly PlaygroundScenario[];
  readonly chapters: readonly Chapter[];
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
