import type { FailureStory } from '../../../src/scenario/run/failure-story.ts';
import type { Style } from '../../../src/report/text/format.ts';
import { formatInFull } from '../../../src/report/text/screen.ts';
import { listStorySections } from '../../../src/report/text/story-lines.ts';

export function formatStory(story: FailureStory, style: Style): string[] {
  return formatInFull(listStorySections(story, style));
}
