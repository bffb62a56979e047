export { buildStory } from './build-story.ts';
export { describeRequest } from './step-text.ts';
